import type { EventEmitter } from 'node:events'
import type { SqlConnection } from '../../contract/sql-client.ts'
import { noop } from '../../kit/waits.ts'
import { sqlState } from '../connection/sql-state.ts'
import { ownedPgConnection, type PgConnection } from './pg-connection.ts'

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

/** How many clients of each pool are sessions of ours, or will be. Module state, because all outboxes of a pool use its clients. */
const sessionsOf = new WeakMap<PgPool, number>()

/** A session on a client of the pool. */
export async function connectPg(pool: PgPool): Promise<SqlConnection> {
  const mayRelease = takesIdleClients(pool)
  const count = (more: number): unknown => sessionsOf.set(pool, (sessionsOf.get(pool) ?? 0) + more)
  count(1)
  const client = await takeClient(pool).catch((error: unknown) => {
    count(-1)
    throw error
  })
  function destroy(): void {
    count(-1)
    client.release(true)
  }
  function release(): void {
    count(-1)
    giveBack(client, 'sound')
  }
  return ownedPgConnection(client, { destroy, ...(mayRelease && { release }), isIdleUnsafe: !hearsErrors(pool) })
}

/**
 * An idle client that breaks ends the process, unless its pool has an error listener. A pool that only the outbox uses may
 * have none, so it gets no idle client. One that the application uses too has idle clients anyway.
 */
function takesIdleClients(pool: PgPool & { waitingCount?: number }): boolean {
  const foreign = pool.totalCount + (pool.waitingCount ?? 0) - (sessionsOf.get(pool) ?? 0)
  return foreign > 0 || hearsErrors(pool)
}

function hearsErrors(pool: PgPool & { listenerCount?(event: 'error'): number }): boolean {
  return (pool.listenerCount?.('error') ?? 0) > 0
}

/**
 * From now on, a client whose connection ends gives up its place in the pool. MikroORM 7 never releases a client whose BEGIN or
 * ROLLBACK failed, and does not show which one that is.
 */
export function reclaimEnded(given: PgPool): void {
  const pool = given as Partial<Pick<EventEmitter, 'on' | 'listeners'>>
  if (pool.listeners?.('acquire').includes(watchEnd) === false) pool.on?.('acquire', watchEnd)
}

function watchEnd(client: EventEmitter): void {
  client.removeListener('end', reclaim).on('end', reclaim)
}

function reclaim(this: PgPoolClient): void {
  try {
    this.release(true)
    this.release = noop
  } catch {
    // Its borrower has released it.
  }
}

/**
 * pg reports a broken connection as an event, which ends the process without a listener. An idle client reports it on the pool. One
 * that Kysely or Drizzle has taken reports it on itself, and they do not listen.
 */
export function tolerateBreaks(given: PgPool): () => void {
  const pool = given as Partial<Pick<EventEmitter, 'on' | 'removeListener'>>
  const callers = toleratingCallers.get(given) ?? new Set()
  if (callers.size === 0) pool.on?.('error', tolerate).on('acquire', tolerateOn)
  function stop(): void {
    callers.delete(stop)
    if (callers.size === 0) pool.removeListener?.('error', tolerate).removeListener('acquire', tolerateOn)
  }
  toleratingCallers.set(given, callers.add(stop))
  return stop
}

/** All callers share one pair of listeners, because Node.js warns about more than ten. */
const toleratingCallers = new WeakMap<PgPool, Set<() => void>>()

function tolerate(): void {}

function tolerateOn(client: PgPoolClient): void {
  client.removeListener('error', tolerate)
  client.on('error', tolerate)
}

type TakeClient = (error: Error | undefined, client: PgPoolClient | undefined) => void

/**
 * A connection that breaks between two statements emits an event, which would end the process without a listener; the
 * next statement fails with it. The pool removes its listener when it hands out a client, and a server can end a new
 * session immediately: after awaiting a promise, the event has passed. The callback runs in time.
 */
export function takeClient(pool: PgPool): Promise<PgPoolClient> {
  return new Promise((resolve, reject) => {
    const taken = (client: PgPoolClient): void => {
      client.on('error', noop)
      watchReadOnly(client)
      resolve(client)
    }
    const given: unknown = (pool as { connect(callback: TakeClient): unknown }).connect((error, client) => {
      if (client === undefined) reject(error ?? new Error('the pool returned no client'))
      else taken(client)
    })
    // A custom pool may support promises only. An async wrapper that passes the callback on resolves without a client.
    if (given instanceof Promise)
      (given as Promise<PgPoolClient | undefined>).then((client) => client && taken(client), reject)
  })
}

/** For each client that was ever taken, whether the server has refused a write because its session is read-only. */
const isReadOnly = new WeakMap<PgPoolClient, boolean>()

/** It reads the errors as the server sends them, because a library or the application may wrap, replace or swallow them. */
function watchReadOnly(client: PgPoolClient & { readonly connection?: Pick<EventEmitter, 'on'> }): void {
  if (isReadOnly.has(client)) return
  isReadOnly.set(client, false)
  client.connection?.on('errorMessage', (error) => noteReadOnly(client, error))
}

/** pg-native does not show the server's messages, so a transaction also passes its own error on. */
export function noteReadOnly(client: PgPoolClient, error: unknown): void {
  if (sqlState(error) === '25006') isReadOnly.set(client, true)
}

/**
 * Returns a client of `takeClient`. The pool closes a broken one, and a read-only one. A session on the old primary of a switchover
 * stays read-only, and never becomes idle, because the pool lends its latest connection first.
 */
export function giveBack(client: PgPoolClient, state: 'sound' | 'broken'): void {
  client.removeListener('error', noop)
  client.release(state === 'broken' || isReadOnly.get(client) === true)
}

/** A client of a single connection has a transaction status, and its connect returns nothing. */
export function isPgPool(value: unknown): value is PgPool {
  if (typeof value !== 'object' || value === null) return false
  return 'totalCount' in value && 'connect' in value && !('getTransactionStatus' in value)
}
