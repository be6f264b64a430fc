import { randomUUID } from 'node:crypto'
import type { SqlConnector } from '../../contract/sql-client.ts'
import { mostConnections } from './pool-budget.ts'

/**
 * What a relay says about its pool with each heartbeat, under the key `pool` of its state. The doctor adds these reports up, because
 * an idle process has far fewer connections than it takes under a backlog.
 */
export interface PoolReport {
  /** Relays and consumers that share a pool report the same id, so that the pool counts once. */
  readonly id: string
  readonly role: string
  /** Behind a pooler such as PgBouncer, a connection of the pool is not a connection to the server. */
  readonly isBehindPooler: boolean
  /** How many connections all relays and consumers on the pool can take together. */
  readonly most: number
  /** How many connections the pool has now. Only a pool of `pg` tells that. */
  readonly open?: number
}

type PoolLogin = Pick<PoolReport, 'role' | 'isBehindPooler'>

/** This is module state, because every outbox has its own client for the one pool of the application. */
const logins = new WeakMap<object, PoolLogin & Pick<PoolReport, 'id'>>()

export function noteLogin(client: SqlConnector, login: PoolLogin): void {
  const { pool = client } = client
  logins.set(pool, { id: logins.get(pool)?.id ?? randomUUID(), ...login })
}

/** There is no report before the pool's first login. */
export function reportPool(client: SqlConnector): PoolReport | undefined {
  const { pool = client, maxTransactions } = client
  const login = logins.get(pool)
  // With `maxTransactions`, handlers take their connections from another pool.
  const open = maxTransactions === undefined && 'totalCount' in pool ? pool.totalCount : undefined
  return login && { ...login, most: mostConnections(client), ...(typeof open === 'number' && { open }) }
}
