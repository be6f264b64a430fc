import { AsyncResource } from 'node:async_hooks'
import { resultOf } from '../contract/handle.ts'
import { type Guard, handleOf, inScope, type Scope, sendGuarded } from './scope.ts'

type Call = (...given: unknown[]) => unknown

/** For each query in flight, a function that reports it in the context of its caller. */
type InFlight = Set<() => void>

/** Prisma refuses statements after the end of a transaction, with an error that applications know. */
export const guardPrisma: Guard = (tx, scope) =>
  guardCalls(withSavepoints(tx, scope), { ...scope, isOver: () => false })

/** A savepoint of Prisma does not notice its end. */
export const guardPrismaSavepoint: Guard = (tx, scope) => guardCalls(withSavepoints(tx, scope), scope)

const inFlightOf = new WeakMap<Scope['watched'], InFlight>()

function withSavepoints<Tx extends object>(tx: Tx, scope: Scope): Tx {
  const real = tx as { $transaction?: Call }
  if (real.$transaction === undefined) return tx
  const nested = (work: Call) => (inner: object) =>
    inScope(scope, (own) => resultOf(work(guardPrismaSavepoint(inner, own))))
  return handleOf(tx, scope, {
    $transaction: (work: unknown, ...rest: unknown[]) =>
      sendGuarded(undefined, scope, () => {
        // Prisma sends a query some time after its start, and may need several statements. They can follow the SAVEPOINT.
        for (const report of inFlightOf.get(scope.watched) ?? []) report()
        return real.$transaction?.(typeof work === 'function' ? nested(work as Call) : work, ...rest)
      }),
  })
}

/** The client of pg is out of reach. So this guards the methods of `tx` and of its models, and the queries that they return. */
function guardCalls<Tx extends object>(tx: Tx, scope: Scope): Tx {
  function member(value: unknown, name: string | symbol, levels: number): unknown {
    if (typeof name === 'symbol' || name.startsWith('_') || name === 'constructor') return value
    const isGuarded = typeof value === 'function' || (levels > 0 && typeof value === 'object' && value !== null)
    return isGuarded ? guarded(value, levels - 1) : value
  }
  const guarded = <T extends object>(owner: T, levels: number): T =>
    new Proxy(owner, {
      get: (target, name, receiver) => member(Reflect.get(target, name, receiver), name, levels),
      apply(method, self, given) {
        const result = sendGuarded(undefined, scope, () => Reflect.apply(method as Call, self, given))
        return isQuery(result) ? guardQuery(result) : result
      },
    })
  /** A query starts with its `then`. Its other methods make queries for relations. */
  function guardQuery(query: PromiseLike<unknown>): unknown {
    let started: Promise<unknown> | undefined
    return new Proxy(query, {
      get(target, name, receiver) {
        if (name !== 'then' && name !== 'catch' && name !== 'finally')
          return member(Reflect.get(target, name, receiver), name, 0)
        return (...given: unknown[]) => (started ??= start(query, scope))[name](...(given as []))
      },
    })
  }
  return guarded(tx, 1)
}

const isQuery = (value: unknown): value is PromiseLike<unknown> =>
  (value as { readonly [Symbol.toStringTag]?: unknown } | null | undefined)?.[Symbol.toStringTag] === 'PrismaPromise'

async function start(query: PromiseLike<unknown>, scope: Scope): Promise<unknown> {
  const inFlight = inFlightOf.get(scope.watched) ?? new Set()
  const report = AsyncResource.bind(() => scope.watched.onStatement?.())
  inFlightOf.set(scope.watched, inFlight.add(report))
  try {
    return await sendGuarded(undefined, scope, () => query.then((result) => result))
  } finally {
    inFlight.delete(report)
  }
}
