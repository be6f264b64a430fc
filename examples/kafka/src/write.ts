// The shop: it changes orders, and writes an event in the transaction of each change. It never talks to the broker.
import { randomUUID } from 'node:crypto'
import { parseArgs } from 'node:util'
import { createOutbox, fromPg } from '@inorder/core'
import pg from 'pg'
import { events } from './events.ts'
import { setting } from './settings.ts'

const { values } = parseArgs({ options: { orders: { type: 'string', default: '10' } } })
if (!/^[1-9]\d*$/.test(values.orders)) throw new Error(`--orders must be a number from 1 on, not '${values.orders}'.`)
export const orders = Array.from({ length: Number(values.orders) }, () => randomUUID())

const pool = new pg.Pool({ connectionString: setting('DATABASE_URL') })
const outbox = createOutbox({ client: fromPg(pool), events })
await outbox.migrate()
// Your own migrations would do this. The lock lets several writers start at the same time.
await pool.query(`select pg_advisory_xact_lock(1);
  create table if not exists orders (id text primary key, status text not null)`)

for (const status of ['placed', 'paid', 'refunded'] as const) {
  for (const order of orders) {
    // The row and the event commit together, or neither does.
    await outbox.transaction(async (tx) => {
      await tx.query('insert into orders values ($1, $2) on conflict (id) do update set status = $2', [order, status])
      await outbox.enqueue(tx, { type: `order.${status}`, payload: { order, cents: 2500 } })
    })
  }
}
console.log(`The shop wrote ${3 * orders.length} events of ${orders.length} orders.`)

await outbox.close()
await pool.end()
