import type { EventEmitter } from 'node:events'
import type { SqlConnection } from '../../contract/sql-client.ts'
import { noop } from '../../kit/waits.ts'
import { sqlState } from '../connection/sql-state.ts'
import { ownedPgConnection, type PgConnection } from './pg-connection.ts'
import { listenForErrors } from './pg-pool-errors.ts'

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

/** A session on a client of the pool. */
export async function connectPg(pool: PgPool): Promise<SqlConnection> {
  const client = await takeClient(pool)
  return ownedPgConnection(client, { destroy: () => client.release(true), release: () => giveBack(client, 'sound') })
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

type TakeClient = (error: Error | undefined, client: PgPoolClient | undefined) => void

/**
 * A connection that breaks between two statements emits an event, and the next statement fails with it. The borrower reports that
 * failure, so the listener here keeps the event out of the log. A server can end a new session immediately: after awaiting a
 * promise, the event has passed. The callback runs in time.
 */
export function takeClient(pool: PgPool): Promise<PgPoolClient> {
  listenForErrors(pool)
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
