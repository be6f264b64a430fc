import type pg from 'pg'
import type { Pools } from './database.ts'

/**
 * The time from the begin of an event's transaction to the note of its acknowledgement, in ms, for 99 of 100 events that
 * were published in the last minutes. Null when there were none. It is an upper bound of commit to acknowledgement, by one
 * clock.
 */
export async function p99Ms(pool: pg.Pool, minutes: number): Promise<number | null> {
  const { rows } = await pool.query<{ ms: number | null }>(
    `select extract(epoch from percentile_disc(0.99) within group (order by published_at - created_at))::float8 * 1000 ms
from outbox.events where status = 'published' and published_at > now() - make_interval(mins => $1)`,
    [minutes],
  )
  return rows[0]?.ms ?? null
}

export interface Proof {
  readonly orders: number
  readonly events: number
  /** Orders with a missing or wrong invoice, and events without a notice to the customer. */
  readonly missing: number
  readonly outOfOrder: number
  readonly doubled: number
}

/**
 * Compares the work of Billing and Notifications with the orders: each was placed, and cancelled if it is marked so.
 */
export async function prove({ orders, billing, notifications }: Pools): Promise<Proof> {
  const states = await byOrder<string>(orders, 'select id, status from orders')
  const invoices = await byOrder<string>(billing, 'select order_id, status from invoices')
  const notices = await byOrder<string[]>(
    notifications,
    'select order_id, array_agg(about order by n) from notices group by order_id',
  )
  const proof = { orders: states.size, events: 0, missing: 0, outOfOrder: 0, doubled: 0 }
  for (const [id, status] of states) {
    const wanted = status === 'CANCELLED' ? ['order.placed', 'order.cancelled'] : ['order.placed']
    const noticed = notices.get(id) ?? []
    proof.events += wanted.length
    proof.missing += Number(invoices.get(id) !== status) + wanted.filter((step) => !noticed.includes(step)).length
    proof.outOfOrder += Number(noticed.indexOf('order.placed') > 0)
    proof.doubled += noticed.length - new Set(noticed).size
  }
  return proof
}

async function byOrder<T>(pool: pg.Pool, text: string): Promise<Map<string, T>> {
  return new Map((await pool.query<[string, T]>({ text, rowMode: 'array' })).rows)
}
