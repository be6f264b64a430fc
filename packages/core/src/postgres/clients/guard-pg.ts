import { noop } from '../../kit/waits.ts'
import { abandon, type Callback, failWith, type PgRequest } from './pg-cursors.ts'
import { notInTransaction, refuseRelease } from './refusals.ts'
import { type Call, type Guard, handleOf, type Scope, sendGuarded } from './scope.ts'

/** A client of pg that sends nothing after the end of its scope. */
export const guardPg: Guard = (client, scope) => {
  const real = client as { query: Call }
  const submitted: PgRequest[] = []

  function query(...given: unknown[]): unknown {
    const request = (given[0] ?? {}) as PgRequest
    const callbacks = given.filter((each) => typeof each === 'function')
    if (scope.isOver()) return refuse(request, (callbacks[0] ?? request.callback) as Callback | undefined, scope)
    if (request.submit !== undefined && submitted.push(request) === 1)
      scope.failed?.().addEventListener('abort', () => {
        for (const each of submitted) abandon(each, notInTransaction(scope.calls))
      })
    const answer = sendGuarded(request.text ?? request, scope, (instead) =>
      instead === undefined ? real.query(...given) : real.query(instead, ...callbacks),
    )
    return scope.user === 'handler' && answer instanceof Promise ? withCaller(answer, query) : answer
  }

  /** A method runs on the client itself while it may, because a proxy lacks the private fields of a subclass. */
  function get(target: object, name: string | symbol): unknown {
    const value: unknown = Reflect.get(target, name)
    if (name === 'end' && (scope.user === 'handler' || scope.isOver())) return refuseRelease
    if (typeof value !== 'function' || name === 'constructor' || Object.hasOwn(target, name)) return value
    return new Proxy(value as Call, {
      apply(method, self, given) {
        const isOwn = self === handle && scope.user === 'writer' && !scope.isOver()
        const result: unknown = Reflect.apply(method, isOwn ? target : self, given)
        return result === target ? handle : result
      },
    })
  }

  const handle: typeof client = handleOf<typeof client>(client, scope, { query, release: refuseRelease }, { get })
  return handle
}

/** The stack of pg has no line of a handler that returns its query without awaiting it. */
function withCaller(answer: Promise<unknown>, called: Call): Promise<unknown> {
  const caller: { stack?: string } = {}
  Error.captureStackTrace(caller, called)
  return answer.catch((error: unknown) => {
    if (error instanceof Error) error.stack = `${error.stack ?? ''}${caller.stack?.replace(/^.*/, '') ?? ''}`
    throw error
  })
}

/** Fails a request where its caller expects the error. */
function refuse(request: PgRequest, callback: Callback | undefined, { calls }: Scope): unknown {
  const error = notInTransaction(calls)
  if (request.submit === undefined) return failWith(error, callback)
  // Without a listener the error would end the process. A later reader still gets it.
  request.on?.('error', noop)
  process.nextTick(() => {
    if (callback === undefined || request.state !== undefined) request.handleError?.(error)
    else callback(error)
  })
  if (request.destroy === undefined) return request
  // A stream would wait for the server, which it never reached.
  Object.assign(request, { handleError: noop, _destroy: (cause: unknown, done: Callback) => done(cause) })
  if (request.writableEnded === undefined) return request.destroy(error)
  // The `pipeline` of Node.js replaces the error of a destination that is already destroyed.
  process.nextTick(() => request.destroy?.(error))
  return request
}
