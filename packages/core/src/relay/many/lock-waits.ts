import type { SqlConnector, SqlSession, Statement } from '../../contract/sql-client.ts'
import { sqlFault } from '../../postgres/connection/sql-state.ts'
import { silenceError } from '../../postgres/connection/connection.ts'
import { sleep, withDeadline } from '../../kit/waits.ts'
import type { Borrower, Lender } from '../../postgres/connection/pool.ts'
import type { Lent } from '../../postgres/connection/pooled-connection.ts'
import { Session } from '../../postgres/connection/session.ts'
import { expectsLockTimeout, lockedTablesStatement, readLockedTables } from './locked-tables.sql.ts'
import type { Names, TableName } from '../../postgres/schema/names.ts'

/**
 * Lets the statements of a database wait for locks in this process, where they keep no connection.
 *
 * - After one lock timeout the catalog names all locked tables, so a hundred locked outboxes cost no more than one.
 *   Statements on these tables are not sent until the locks end.
 * - The catalog does not name locked rows. Statements that timed out are retried one at a time, with a rest after each
 *   further timeout. Together they use a fifth of one connection.
 */
export interface LockWaits {
  /** Reads which tables are locked, and repeats that until none is. */
  look(session: SqlSession): Promise<void>
  /** The locked tables of an outbox, and since when it has any. */
  lockOf(names: Names): LockedTables | undefined
  isWaiting(names: Names): boolean
  /** The pool for the relay of an outbox. It repeats a statement or a transaction until no lock is in its way. */
  poolOf(names: Names): Lender
  close(): Promise<void>
}

/** The statement was not sent because its table is locked, or it reached the lock timeout. */
type Attempt<T> = { readonly answer: T } | 'blocked' | 'timed out'

/** Stands for the statements of a transaction, which are not known before it runs. */
const anyTransaction: Statement = { text: '', values: [] }

interface LockedTables {
  readonly tables: readonly TableName[]
  readonly since: number
}

interface Waiter {
  readonly names: Names
  readonly statement: Statement
  readonly resume: () => void
}

/** How long a statement may wait for a lock on a connection that other outboxes need. */
export const lockTimeoutMs = 20
const restMs = 4 * lockTimeoutMs
const lookMs = 200

/** Statements with fewer timeouts go first, so that a short lock is not queued behind long ones. The others take turns. */
const manyTimeouts = 3

export function createLockWaits(client: SqlConnector, pool: Lender, onChange: () => void): LockWaits {
  const stopped = new AbortController()
  const ownSession = new Session({ client, timeoutMs: 5000 }, pool)
  const waiters = new Set<Waiter>()
  /** Timeouts in a row, by the text of the statement. */
  const timeouts = new WeakMap<Names, Map<string, number>>()
  let locked = new Map<string, LockedTables>()
  let watching: Promise<void> | undefined
  let retrying: Waiter | undefined

  const timeoutsOf = (names: Names, { text }: Statement): number => timeouts.get(names)?.get(text) ?? 0

  const blocks = (names: Names, { text }: Statement): boolean =>
    locked.get(names.schema)?.tables.some((table) => text.includes(names.table(table))) ?? false

  function resumeWaiters(): void {
    let next: Waiter | undefined
    let fewest = Infinity
    for (const waiter of waiters) {
      if (blocks(waiter.names, waiter.statement)) continue
      const count = timeoutsOf(waiter.names, waiter.statement)
      if (count === 0) waiter.resume()
      else if (count < fewest) [next, fewest] = [waiter, count]
    }
    if (retrying !== undefined) return
    retrying = next
    next?.resume()
  }

  async function look(session: SqlSession): Promise<void> {
    const { rows } = await session.run(lockedTablesStatement()).catch((error: unknown) => {
      if (sqlFault(error) === 'connection') throw error
      // A role that may not read the locks still has the retries.
      return { rows: [] }
    })
    const before = locked
    locked = new Map()
    for (const [schema, tables] of readLockedTables(rows))
      locked.set(schema, { tables, since: before.get(schema)?.since ?? performance.now() })
    if (locked.size > 0) watching ??= watch()
    if (locked.size !== before.size) onChange()
    resumeWaiters()
  }

  async function watch(): Promise<void> {
    // The search for work reports a database that does not answer.
    while (locked.size > 0 && (await sleep(lookMs, stopped.signal))) await look(ownSession).catch(() => undefined)
    watching = undefined
  }

  /** Resolves with whether this statement has the one turn for retries. */
  async function wait(names: Names, statement: Statement, closed: AbortSignal, ms: number): Promise<boolean> {
    const { promise: resumed, resolve } = Promise.withResolvers<void>()
    const waiter: Waiter = { names, statement, resume }
    function resume(): void {
      waiters.delete(waiter)
      resolve()
    }
    waiters.add(waiter)
    if (!blocks(names, statement)) resumeWaiters()
    await withDeadline({ ms, signal: closed }, () => resumed).catch(() => undefined)
    waiters.delete(waiter)
    return waiter === retrying
  }

  function endRetry(): void {
    retrying = undefined
    resumeWaiters()
  }

  function countTimeout(names: Names, statement: Statement): void {
    const count = Math.min(timeoutsOf(names, statement) + 1, manyTimeouts)
    timeouts.set(names, (timeouts.get(names) ?? new Map<string, number>()).set(statement.text, count))
    if (count === 1) onChange()
  }

  async function attempt<T>(
    names: Names,
    statement: Statement,
    connection: Lent,
    work: (connection: Lent) => Promise<T>,
  ): Promise<Attempt<T>> {
    // The lock may have been found while this statement waited for a connection.
    if (blocks(names, statement)) return 'blocked'
    try {
      return { answer: await work(connection) }
    } catch (error) {
      if (sqlFault(error) !== 'locked') throw error
      // Before the next borrower gets this connection, and waits for a table of the same migration.
      await look(connection)
      if (expectsLockTimeout(statement)) throw error
      return 'timed out'
    }
  }

  async function retry<T>(
    names: Names,
    statement: Statement,
    { closed, timeoutMs, option }: Borrower,
    send: () => Promise<Attempt<T>>,
  ): Promise<T> {
    const endsAt = performance.now() + timeoutMs
    for (;;) {
      const leftMs = endsAt - performance.now()
      if (leftMs <= 0) throw silenceError('statement', { timeoutMs, option })
      const mustWait = !closed.aborted && (blocks(names, statement) || timeoutsOf(names, statement) > 0)
      const isRetry = mustWait && (await wait(names, statement, closed, leftMs))
      const result = await send().catch((error: unknown) => {
        if (isRetry) endRetry()
        throw error
      })
      if (result === 'timed out') {
        countTimeout(names, statement)
        if (isRetry) void sleep(restMs, stopped.signal).then(endRetry)
        continue
      }
      if (isRetry) endRetry()
      if (result === 'blocked') continue
      timeouts.get(names)?.delete(statement.text)
      return result.answer
    }
  }

  return {
    look,
    lockOf: ({ schema }) => locked.get(schema),
    isWaiting: (names) => [...waiters].some((waiter) => waiter.names === names),
    poolOf: (names) => ({
      lend: (borrower, work, statement = anyTransaction) =>
        retry(names, statement, borrower, () =>
          pool.lend(borrower, (connection) => attempt(names, statement, connection, work)),
        ),
      leave: (borrower) => pool.leave(borrower),
    }),
    async close() {
      stopped.abort()
      await ownSession.close()
      await watching
    },
  }
}
