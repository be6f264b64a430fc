import { resultOf } from '../connection/handle.ts'
import { guardRows } from './guard-rows.ts'
import { type Call, inScope, refuseIfOver, type Scope } from './scope.ts'

/**
 * The statements of one transaction or savepoint that are in flight. Prisma runs its middleware before it sends a statement, so
 * a SAVEPOINT or a ROLLBACK TO can overtake the statement. The statement would then be undone or kept with the wrong savepoint.
 */
export class Statements {
  readonly #inFlight = new Set<Promise<unknown>>()

  async send<T>(scope: Scope, start: () => Promise<T>): Promise<T> {
    refuseIfOver(scope)
    const statement = start()
    this.#inFlight.add(statement)
    try {
      return await statement
    } catch (error) {
      scope.onError?.(error)
      throw error
    } finally {
      this.#inFlight.delete(statement)
    }
  }

  /** Calls `next` in a moment in which no statement is in flight. */
  async whenIdle<T>(next: () => T | Promise<T>): Promise<T> {
    while (this.#inFlight.size > 0) await Promise.allSettled(this.#inFlight)
    return next()
  }

  endBeforeRollback<T>(work: Promise<T>): Promise<T> {
    return work.catch(() => this.whenIdle(() => work))
  }
}

/**
 * Guards a transaction of Prisma 8 in place. A proxy would miss the queries of `tx.orm`, because the models do not call `tx`. Prisma makes
 * the methods again for each transaction and savepoint. Version 8.0 has them in the prototype of `tx`, and version 8.1 in `tx` itself.
 */
export function guardPrisma8<Tx extends object>(tx: Tx, scope: Scope, statements: Statements): Tx {
  const context = Object.hasOwn(tx, 'query') ? tx : (Object.getPrototypeOf(tx) as object)
  guardStatements(context, scope, statements)
  const begin = (tx as { transaction: Call }).transaction.bind(tx)
  function inSavepoint(inner: object, work: Call): Promise<unknown> {
    const own = new Statements()
    return own.endBeforeRollback(inScope(scope, (nested) => resultOf(work(guardPrisma8(inner, nested, own)))))
  }
  const transaction = (work: Call): Promise<unknown> =>
    statements.whenIdle(() => {
      refuseIfOver(scope)
      return begin((inner: object) => inSavepoint(inner, work))
    })
  return Object.assign(tx, { transaction })
}

/**
 * Wraps each method that sends a statement. A call of a model first starts an "activity", which has the same methods. Some of the
 * keys are symbols that only Prisma's packages export, so they are recognised by their descriptions.
 */
function guardStatements(target: object, scope: Scope, statements: Statements): object {
  for (const key of Reflect.ownKeys(target)) {
    const name = typeof key === 'symbol' ? key.description : key
    const wrap = (around: (call: () => never) => unknown): void => {
      const method = Reflect.get(target, key) as Call
      Reflect.set(target, key, (...given: unknown[]) => around(() => method.apply(target, given) as never))
    }
    if (name === 'query' || name === 'preparedStatementQuery') wrap((call) => guardResult(call(), scope, statements))
    if (name === 'execute' || name === 'preparedStatementExecute') wrap((call) => statements.send(scope, call))
    if (name === 'startActivity')
      wrap(async (call: () => Promise<object>) => guardStatements(await call(), scope, statements))
    if (name === 'activitySource') guardStatements(Reflect.get(target, key) as object, scope, statements)
  }
  return target
}

/** A query starts when its first row is requested. Its result is an instance of a class that wraps a generator. */
function guardResult(result: AsyncIterable<unknown>, scope: Scope, statements: Statements): unknown {
  const rows = result[Symbol.asyncIterator]() as AsyncGenerator
  const sent = { next: () => statements.send(scope, () => rows.next()), return: () => rows.return(undefined) }
  return Reflect.construct(result.constructor, [guardRows({ [Symbol.asyncIterator]: () => sent }, scope)])
}
