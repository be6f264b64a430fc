import { behindHandle, cursorsOf, realHandle, type Watched, watchedHandle, watchedOf } from '../connection/handle.ts'
import { refusedEndSql } from './guarded-statement.sql.ts'
import { endOf } from './ending-statement.ts'
import { type Calls, notInTransaction } from './refusals.ts'

/** Any method of a library. */
export type Call = (...given: unknown[]) => unknown

/** How long a handle works, and for whom. A guard takes a library's object and a scope, and returns the handle. */
export interface Scope {
  readonly calls: Calls
  /** Shared by the scopes that are made from this one. */
  readonly watched: Watched
  /** A writer may end its transaction with its own COMMIT or ROLLBACK. A handler may not. */
  readonly user: 'writer' | 'handler'
  readonly isOver: () => boolean
  /**
   * Aborts before a rollback. An open cursor or stream would keep that from reaching the server. A function, because most
   * transactions have neither, and Node makes a signal slowly.
   */
  readonly failed?: (() => AbortSignal) | undefined
  /** Gets the errors of statements, except those in a savepoint. Only drivers other than pg must call it. */
  readonly onError?: ((error: unknown) => void) | undefined
  /** Gets each query of postgres.js before it is sent, because only a query shows the connection of its transaction. */
  readonly onQuery?: ((query: object) => void) | undefined
}

export type Guard = <Tx extends object>(tx: Tx, scope: Scope) => Tx

/** The `revocable` of a client: its guard, for a handler. */
export function revocableBy(
  guard: Guard,
  calls: Calls,
): <Tx extends object>(tx: Tx, isOver: () => boolean, failed?: () => AbortSignal) => Tx {
  return (tx, isOver, failed) => {
    const outer = watchedOf(tx)
    if (outer !== undefined) outer.hasDeadline = true
    return guard(tx, { calls, watched: { hasDeadline: true }, user: 'handler', isOver, failed })
  }
}

/** Runs `work` in a scope that ends with it, or earlier with `outer`. */
export async function inScope<T>(
  outer: Pick<Scope, 'calls'> & Partial<Scope>,
  work: (scope: Scope) => T | PromiseLike<T>,
): Promise<T> {
  const failure = new AbortController()
  const { watched = {} } = outer
  let hasEnded = false
  const isOver = (): boolean => hasEnded || outer.isOver?.() === true
  try {
    return await work({
      user: 'writer',
      ...outer,
      watched,
      isOver,
      failed: () => failure.signal,
      onError: undefined,
    })
  } catch (error) {
    hasEnded = true
    const refusal = notInTransaction(outer.calls)
    failure.abort(refusal)
    // If the library has already ended the transaction, the connection and its cursors may belong to another transaction.
    if (outer.isOver?.() !== true) for (const cursor of cursorsOf(watched)) await cursor.close?.(refusal)
    throw error
  } finally {
    hasEnded = true
  }
}

/** @throws OutboxError NOT_IN_TRANSACTION */
export function refuseIfOver({ isOver, calls }: Scope): void {
  if (isOver()) throw notInTransaction(calls)
}

/**
 * Sends a statement, or the SQL that `send` gets in its place. After the end of its scope it rejects: it would commit alone, or run
 * in a foreign transaction. A statement of a handler that would end the transaction fails it instead. Functions that take a client
 * often have their own COMMIT.
 */
export function sendGuarded(sql: unknown, scope: Scope, send: (instead?: string) => unknown): unknown {
  if (scope.isOver()) return Promise.reject(notInTransaction(scope.calls))
  scope.watched.onStatement?.()
  const end = scope.user === 'handler' ? endOf(sql) : undefined
  if (end === undefined) return send()
  const refused = send(refusedEndSql(end))
  // A ROLLBACK is usually in a catch block, where our error would replace the one that explains the failure.
  return end === 'ROLLBACK' && refused instanceof Promise ? refused.catch(() => ({ rows: [] })) : refused
}

/**
 * A handle with the members of `own` in place of those of `tx`. The application may replace them in turn: on `tx` a wrapper of
 * `query` would call itself, and would stay on the connection.
 */
export function handleOf<Tx extends object>(tx: Tx, scope: Scope, own: object, traps: ProxyHandler<Tx> = {}): Tx {
  return new Proxy(tx, {
    ...traps,
    get(target, name, receiver): unknown {
      if (Object.hasOwn(own, name)) return Reflect.get(own, name)
      if (name === watchedHandle) return scope.watched
      if (name !== realHandle) return (traps.get ?? Reflect.get)(target, name, receiver)
      refuseIfOver(scope)
      return behindHandle(target)
    },
    defineProperty: (target, name, value) =>
      Reflect.defineProperty(Object.hasOwn(own, name) ? own : target, name, value),
  })
}
