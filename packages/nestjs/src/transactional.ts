import { OutboxError } from '@inorder/core'
import { Inject } from '@nestjs/common'
import { type InorderOutbox, outboxToken, tokenKey } from './outbox.ts'

type Method = (...given: never[]) => Promise<unknown>

/**
 * Runs a method in a transaction, in which `outbox.enqueue` and `outbox.tx` work however deep in the call they are. It
 * commits when the method resolves and rolls back when it throws. A call from another transaction joins that one.
 *
 * `name` is that of the outbox, if the module was given one.
 */
export function Transactional(
  name?: string,
): <M extends Method>(target: object, key: string | symbol, descriptor: TypedPropertyDescriptor<M>) => void {
  return <M extends Method>(target: object, key: string | symbol, descriptor: TypedPropertyDescriptor<M>) => {
    const method: Method | undefined = descriptor.value
    if (method === undefined) return
    // Nest sets this property on every object that it creates.
    const outbox = Symbol(`outbox of @Transactional() ${String(key)}`)
    const token = outboxToken(name)
    Inject(token)(target, outbox)
    const label = `${target.constructor.name}.${String(key)}`
    const transactional = function (
      this: Record<symbol, Partial<InorderOutbox> | undefined> | undefined,
      ...given: never[]
    ) {
      const injected = this?.[outbox] ?? heldOutbox(this ?? {}, token)
      if (injected === undefined) throw notInjected(label, target.constructor.name)
      if (typeof injected.transaction !== 'function') throw incompleteMock(label)
      return injected.transaction(() => method.apply(this, given))
    }
    imitate(transactional, method)
    descriptor.value = transactional as unknown as M
  }
}

/** An object from `useFactory` or `new` has the outbox only if its constructor has stored it. */
function heldOutbox(holder: object, token: unknown): InorderOutbox | undefined {
  return (
    Object.values(Object.getOwnPropertyDescriptors(holder))
      .map(({ value }) => value as (InorderOutbox & { [tokenKey]?: unknown }) | null | undefined)
      .find((value) => value?.[tokenKey] === token) ?? undefined
  )
}

/** Decorators below this one left metadata on the method, such as a route. Swagger finds parameters by its name. */
function imitate(wrapper: Method, method: Method): void {
  Object.setPrototypeOf(wrapper, method)
  Object.defineProperties(wrapper, { name: { value: method.name }, length: { value: method.length } })
  for (const key of Reflect.getOwnMetadataKeys(method))
    Reflect.defineMetadata(key, Reflect.getOwnMetadata(key, method), wrapper)
}

function notInjected(label: string, className: string): OutboxError {
  return new OutboxError(
    'NOT_IN_TRANSACTION',
    `${label} cannot begin a transaction, because Nest did not create its object. Inject ${className} instead of calling new. Or keep the InorderOutbox in a property of the object.`,
  )
}

function incompleteMock(label: string): OutboxError {
  return new OutboxError(
    'NOT_IN_TRANSACTION',
    `${label} cannot begin a transaction, because the injected InorderOutbox has no method transaction. In a test, provide testOutbox() of @inorder/nestjs.`,
  )
}
