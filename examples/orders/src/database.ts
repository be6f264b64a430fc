import { OutboxError } from '@inorder/core'
import pg from 'pg'
import { firstUse, setting } from './settings.ts'

/** The part of a transaction that business code uses. */
export type Tx = Pick<pg.ClientBase, 'query'>

export const services = ['orders', 'billing', 'notifications'] as const
export type Service = (typeof services)[number]
export type Pools = Readonly<Record<Service, pg.Pool>>

/** Each service has its own database: the variable with its address, and its table. */
const databases = {
  orders: {
    variable: 'DATABASE_URL',
    table: `orders (
  id uuid primary key,
  customer text not null,
  status text not null check (status in ('PAID', 'CANCELLED')),
  total_cents integer not null,
  lines jsonb not null
)`,
  },
  billing: {
    variable: 'BILLING_DATABASE_URL',
    table: `invoices (
  order_id uuid primary key,
  status text not null check (status in ('PAID', 'CANCELLED')),
  total_cents integer not null
)`,
  },
  notifications: {
    variable: 'NOTIFICATIONS_DATABASE_URL',
    // No unique constraint here: the consumer prevents duplicates, and the check would count any that it missed.
    table: `notices (
  n bigint generated always as identity primary key,
  order_id uuid not null,
  about text not null
)`,
  },
}

/**
 * Connections of one program to the database of a service. A database that is missing at the start is reported
 * immediately. During a later outage the program waits, and an unanswered request fails after 3 s.
 */
export async function openPool(service: Service, program: string, max: number): Promise<pg.Pool> {
  const { variable } = databases[service]
  const pool = new pg.Pool({
    connectionString: setting(variable),
    max,
    application_name: `orders-${program}`,
    connectionTimeoutMillis: 3000,
  })
  // A connection that breaks while it is idle is replaced by the next one.
  pool.on('error', () => undefined)
  await firstUse(variable, pool.query('select'))
  return pool
}

/** Only for the set-up and the check. No service reads the database of another. */
export async function openPools(program: string): Promise<Pools> {
  return {
    orders: await openPool('orders', program, 2),
    billing: await openPool('billing', program, 2),
    notifications: await openPool('notifications', program, 2),
  }
}

export async function closePools(pools: Pools): Promise<void> {
  await Promise.all(services.map((service) => pools[service].end()))
}

export async function createTables(service: Service, pool: pg.Pool): Promise<void> {
  await pool.query(`create table if not exists ${databases[service].table}`)
}

/**
 * Whether a transaction failed because the database is unavailable, stopping or starting, and not because of its
 * statements.
 */
export function databaseIsAway(error: unknown): boolean {
  if (error instanceof OutboxError) return error.code === 'DATABASE_UNREACHABLE'
  const { code } = error as { readonly code?: unknown }
  // An error without an SQLSTATE came from the connection, not from the server. The socket error EPIPE has no digit.
  return typeof code === 'string' && /^(?=.*\d)[0-9A-Z]{5}$/.test(code) ? /^(08|53|57)/.test(code) : true
}
