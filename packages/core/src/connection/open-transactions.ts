import { AsyncLocalStorage } from 'node:async_hooks'
import { behindHandle } from '../contract/handle.ts'
import type { SqlClient } from '../contract/sql-client.ts'

/** A transaction or savepoint whose work is running. */
interface Level {
  /** The transaction around a savepoint. */
  readonly root?: Level
  /** Savepoints and enqueues that have not ended. None rejects. */
  readonly pending: Set<Promise<unknown>>
  /** The end of its last savepoint, until that has come. */
  last?: Promise<unknown> | undefined
  hasEnded?: true
}

interface Shared {
  /** By the library's own object. If savepoints share it, it has their transaction. */
  readonly levels: WeakMap<object, Level>
  /** The savepoint in whose work the caller runs. */
  readonly inside: AsyncLocalStorage<Level>
}

/** Global, because a consumer and the outbox of its handlers may come from two copies of this package. */
const { levels, inside } = ((globalThis as Record<symbol, Shared | undefined>)[
  Symbol.for('inorder.open-transactions')
] ??= { levels: new WeakMap(), inside: new AsyncLocalStorage() })

/** Runs the work of a transaction, and then waits for what it has not awaited. A commit would cut that in half. */
export async function holdOpen<T>(
  tx: unknown,
  work: () => Promise<T>,
  level: Level = { pending: new Set() },
): Promise<T> {
  const key = Object(behindHandle(tx)) as object
  const isFirst = !levels.has(key)
  if (isFirst) levels.set(key, level)
  try {
    const result = await work()
    while (level.pending.size > 0) await Promise.all(level.pending)
    return result
  } finally {
    level.hasEnded = true
    if (isFirst) levels.delete(key)
  }
}

/** Keeps the transaction of `tx` open until `work` has ended. */
export function keepOpenFor(tx: unknown, work: Promise<unknown>): void {
  const level = levelOf(tx)
  if (level !== undefined) void add(level, work)
}

/**
 * `client.transaction`, except that the savepoints of one transaction run in sequence. If they overlapped, the rollback of one
 * would undo the work of another that reports success.
 */
export async function transactionInTurn<Db, Given, T>(
  client: Pick<SqlClient<unknown, Db, Given>, 'transaction'>,
  db: Db,
  work: (tx: Given) => Promise<T>,
): Promise<T> {
  const parent = levelOf(db)
  if (parent === undefined) return client.transaction(db, (tx) => holdOpen(tx, () => work(tx)))
  const level: Level = { root: parent.root ?? parent, pending: new Set() }
  const begin = (): Promise<T> =>
    client.transaction(db, (tx) => inside.run(level, () => holdOpen(tx, () => work(tx), level)))
  const done = parent.last?.then(begin) ?? begin()
  const ended = add(parent, done)
  parent.last = ended
  void ended.then(() => (parent.last = parent.last === ended ? undefined : parent.last))
  return done
}

/** The work of a savepoint may use the handle of its transaction. It would wait for itself if that decided. */
function levelOf(tx: unknown): Level | undefined {
  let named: Level | undefined
  try {
    named = levels.get(Object(behindHandle(tx)) as object)
  } catch {
    // The handle has ended, and refuses the call.
    return undefined
  }
  const current = inside.getStore()
  return named !== undefined && current?.hasEnded === undefined && current?.root === (named.root ?? named)
    ? current
    : named
}

function add({ pending }: Level, work: Promise<unknown>): Promise<unknown> {
  const leave = (): boolean => pending.delete(ended)
  const ended: Promise<unknown> = work.then(leave, leave)
  pending.add(ended)
  return ended
}
