// For a first look: runs the three programs in one process, until Billing has booked what the shop wrote.
import { setTimeout as delay } from 'node:timers/promises'
import pg from 'pg'
import { setting } from './settings.ts'

const interrupt = (): never => process.exit(143)
process.once('SIGTERM', interrupt).once('SIGINT', () => process.exit(130))
// The consumer starts before the first event. Otherwise it could wait a moment until that event has arrived.
await Promise.all([import('./relay.ts'), import('./consume.ts')])
const { orders } = await import('./write.ts')

const pool = new pg.Pool({ connectionString: setting('BILLING_DATABASE_URL') })
pool.on('error', (error) => console.error(error.message))
const booked = `select from ledger where order_id = any ($1) group by order_id
  having array_agg(entry order by n) = '{invoice, payment, refund}'`
const deadline = Date.now() + 60_000
while ((await pool.query(booked, [orders])).rowCount !== orders.length) {
  if (Date.now() > deadline) throw new Error('Billing did not book every order within a minute. Is the broker running?')
  await delay(200)
}
console.log(`Billing booked invoice, payment and refund of ${orders.length} orders, each once and in this order.`)

await pool.end()
// Stops the relay and the consumer.
process.off('SIGTERM', interrupt).emit('SIGTERM')
