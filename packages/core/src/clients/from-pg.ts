import type { EventEmitter } from 'node:events'
import { OutboxError } from '../contract/errors.ts'
import type { SqlClient, SqlSession } from '../contract/sql-client.ts'
import { sqlState } from '../contract/sql-state.ts'
import { guardedSession, type TextQuery } from './guarded-session.ts'
import { ownedPgConnection, type PgConnection } from './pg-connection.ts'
import { knownStatus, type PgClient, queryPg, requireText, runPg } from './pg-statement.ts'
import {
  type Calls,
  failedTransaction,
  notATransaction,
  notInTransaction,
  refuseRelease,
  swallowedFailure,
} from './refusals.ts'
import { behindHandle, revocablePg } from './revocable.ts'

export type { PgConnection } from './pg-connection.ts'
export type { PgClient, PgQuery, PgResult } from './pg-statement.ts'

/** The part of a `pg` pool that is used. */
export interface PgPool {
  readonly totalCount: number
  readonly options: { readonly max?: number }
  readonly ending?: boolean
  connect(): Promise<PgPoolClient>
}

export interface PgPoolClient extends PgConnection {
  release(destroy?: boolean): void
  removeListener(event: 'error', listener: (error: Error) => void): unknown
}

/**
 * The client type of a pool, so that a transaction's business statements keep their types. Do not release it yourself.
 */
export type ClientOf<P extends PgPool> = P extends {
  connect: { (): Promise<infer C extends PgPoolClient>; (callback: never): unknown }
}
  ? Omit<C, 'release'>
  : P extends { connect(): Promise<infer C extends PgPoolClient> }
    ? Omit<C, 'release'>
    : PgClient

const calls: Calls = {
  handle: 'the pg client that ran BEGIN',
  open: 'BEGIN on a client of pool.connect(), awaited',
  db: 'pool',
}

/**
 * Uses the `pg` library: a pool for the relay, and the client that ran BEGIN for `enqueue`.
 *
 * A relay keeps up to four clients of the pool. Several relays share half of it, or those four.
 */
export function fromPg<P extends PgPool>(pool: P): SqlClient<PgClient, PgPool | PgClient, ClientOf<P>> {
  if (!isPgPool(pool))
    throw new OutboxError(
      'OPTIONS_INVALID',
      'fromPg: needs a pool of pg, because relays use several connections. Use fromPg(new pg.Pool({ connectionString })).',
    )
  requireText(pool.options)
  /** Clients whose transaction is being ended here: until the server answers, they report it as open. */
  const ending = new WeakSet<PgClient>()

  return {
    name: 'pg',
    pool,
    ...(pool.options.max === undefined ? {} : { maxSessions: pool.options.max }),
    isEnding: () => pool.ending === true,
    tolerateBreaks: () => tolerateBreaks(pool),
    revocable: (tx, isOver) => revocablePg(tx, isOver, calls),
    session(given) {
      refuseNoClient(given)
      const tx = behindHandle(given)
      if (ending.has(tx)) throw notInTransaction(calls)
      return sessionOn(tx)
    },
    async transaction(db, work) {
      const run = (client: PgClient, bounds: Bounds): ReturnType<typeof work> =>
        inTransaction(client, (tx) => work(tx as ClientOf<P>), bounds, ending)
      if (!isPgPool(db)) {
        const state = await transactionState(db)
        if (state === 'failed') throw failedTransaction()
        // An open transaction of the caller takes precedence: BEGIN would be ignored in it, and COMMIT would end it.
        return run(db, state === 'open' ? nested : whole)
      }
      const client = await takeClient(db)
      const release = client.release.bind(client)
      client.release = refuseRelease
      let broken = true
      try {
        const result = await run(client, whole)
        broken = false
        return result
      } catch (error) {
        broken = client.getTransactionStatus?.() !== 'I'
        throw error
      } finally {
        client.removeListener('error', ignore)
        client.release = release
        release(broken)
      }
    },
    async connect() {
      const mayRelease = takesIdleClients(pool)
      const client = await takeClient(pool)
      function release(): void {
        client.removeListener('error', ignore)
        client.release()
      }
      return ownedPgConnection(client, { destroy: () => client.release(true), ...(mayRelease && { release }) })
    },
  }
}

/**
 * An idle client that breaks ends the process, unless its pool has an error listener. A pool that only the outbox uses may
 * have none, so it gets no idle client that it did not have.
 */
function takesIdleClients(pool: PgPool & { idleCount?: number; listenerCount?(event: 'error'): number }): boolean {
  return (pool.idleCount ?? 0) + (pool.listenerCount?.('error') ?? 0) > 0
}

/**
 * pg reports a broken connection as an event, which ends the process without a listener. An idle client reports it on the pool. One
 * that Kysely or Drizzle has taken reports it on itself, and they do not listen.
 */
function tolerateBreaks(given: PgPool): () => void {
  const pool = given as Partial<Pick<EventEmitter, 'on' | 'removeListener'>>
  function listen(client: PgPoolClient): void {
    client.removeListener('error', tolerate)
    client.on('error', tolerate)
  }
  pool.on?.('error', tolerate).on('acquire', listen)
  return () => void pool.removeListener?.('error', tolerate).removeListener('acquire', listen)
}

function tolerate(): void {}

type TakeClient = (error: Error | undefined, client: PgPoolClient | undefined) => void

/**
 * A connection that breaks between two statements emits an event, which would end the process without a listener; the
 * next statement fails with it. The pool removes its listener when it hands out a client, and a server can end a new
 * session immediately: after awaiting a promise, the event has passed. The callback runs in time.
 */
function takeClient(pool: PgPool): Promise<PgPoolClient> {
  return new Promise((resolve, reject) => {
    const taken = (client: PgPoolClient): void => {
      client.on('error', ignore)
      resolve(client)
    }
    const given: unknown = (pool as { connect(callback: TakeClient): unknown }).connect((error, client) => {
      if (client === undefined) reject(error ?? new Error('the pool returned no client'))
      else taken(client)
    })
    // A custom pool may support promises only.
    if (given instanceof Promise) (given as Promise<PgPoolClient>).then(taken, reject)
  })
}

function refuseNoClient(tx: PgClient): void {
  if (typeof tx !== 'object' || (tx as unknown) === null || typeof (tx as Partial<PgClient>).query !== 'function') {
    throw notATransaction(calls, 'something without a query method')
  }
  if (isPgPool(tx)) throw notATransaction(calls, 'a pg Pool, whose statements run on any connection')
}

/**
 * A statement sent in the same tick as the session request is ahead of the caller's next statement. So it is in the
 * transaction if the client reports an open one and has nothing in flight. Any other statement needs the guard.
 */
function sessionOn(tx: PgClient): SqlSession {
  const status = knownStatus(tx)
  if (status === 'E') throw failedTransaction()
  if (status === 'I') throw notInTransaction(calls)
  const guarded = guardedSession(textQuery(tx), calls)
  let prompt = status === 'T'
  queueMicrotask(() => {
    prompt = false
  })
  return {
    run(statement) {
      if (!prompt) return guarded.run(statement)
      prompt = false
      return runPg(tx, statement)
    },
  }
}

function textQuery(client: PgClient): TextQuery {
  return async (text, values, directName) =>
    (await queryPg(client, { text, values, ...(directName === undefined ? {} : { directName }) })).rows.map(
      ([column]) => column,
    )
}

type TransactionState = 'open' | 'failed' | 'none'

/** For clients without a status: a savepoint is refused outside a transaction (25P01) and costs nothing inside. */
async function transactionState(client: PgClient): Promise<TransactionState> {
  const status = knownStatus(client)
  if (status === 'T') return 'open'
  if (status === 'E') return 'failed'
  if (status === 'I') return 'none'
  try {
    await runPg(client, { text: 'savepoint inorder_probe', values: [] })
    await runPg(client, { text: 'release savepoint inorder_probe', values: [] })
    return 'open'
  } catch (error) {
    const state = sqlState(error)
    if (state === '25P01') return 'none'
    if (state === '25P02') return 'failed'
    throw error
  }
}

interface Bounds {
  readonly begin: string
  readonly commit: string
  readonly rollback: readonly string[]
}

const whole: Bounds = { begin: 'begin', commit: 'commit', rollback: ['rollback'] }
const nested: Bounds = {
  begin: 'savepoint inorder_work',
  commit: 'release savepoint inorder_work',
  rollback: ['rollback to savepoint inorder_work', 'release savepoint inorder_work'],
}

async function inTransaction<T>(
  client: PgClient,
  work: (tx: PgClient) => Promise<T>,
  bounds: Bounds,
  ending: WeakSet<PgClient>,
): Promise<T> {
  const { begin, commit, rollback } = bounds
  await runPg(client, { text: begin, values: [] })
  try {
    const result = await work(client)
    if (bounds === whole) ending.add(client)
    // COMMIT of a failed transaction answers ROLLBACK without an error: nothing was committed.
    const failed =
      client.getTransactionStatus?.() === 'E' ||
      (await queryPg(client, { text: commit, values: [] })).command === 'ROLLBACK'
    if (failed) throw swallowedFailure()
    return result
  } catch (error) {
    if (bounds === whole) ending.add(client)
    for (const text of rollback) await runPg(client, { text, values: [] }).catch(() => undefined)
    throw error
  } finally {
    ending.delete(client)
  }
}

function ignore(): void {}

/** A client of a single connection has a transaction status, and its connect returns nothing. */
export function isPgPool(value: unknown): value is PgPool {
  if (typeof value !== 'object' || value === null) return false
  return 'totalCount' in value && 'connect' in value && !('getTransactionStatus' in value)
}
