// Billing: it books each event once, in the order of its key, in its own database. Run as many as you like.
import { closeOnSignal, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { rabbitMqReceiver } from '@inorder/relay-rabbitmq'
import pg from 'pg'
import { events } from './events.ts'
import { setting } from './settings.ts'

// Ten connections for handlers, and six for the consumer itself.
const pool = new pg.Pool({ connectionString: setting('BILLING_DATABASE_URL'), max: 16 })
const book = 'insert into ledger (order_id, entry, cents) values ($1, $2, $3)'

const billing = createConsumer({
  name: 'billing',
  client: fromPg(pool),
  // It declares a quorum queue with a single active consumer, and a durable exchange if that is missing.
  receiver: rabbitMqReceiver({
    url: setting('RABBITMQ_URL'),
    queue: 'billing',
    bindings: [{ exchange: 'shop', routingKey: 'orders' }],
  }),
  events,
  // What a handler writes with tx commits once. If it throws, it is retried, and only its own order waits.
  // An event without a handler waits too. To ignore a type, give it null, as in 'order.refunded': null.
  handlers: {
    'order.placed': ({ payload }, { tx }) => tx.query(book, [payload.order, 'invoice', payload.cents]),
    'order.paid': ({ payload }, { tx }) => tx.query(book, [payload.order, 'payment', payload.cents]),
    'order.refunded': ({ payload }, { tx }) => tx.query(book, [payload.order, 'refund', payload.cents]),
  },
  onFailed: ({ id, key }, cause) => console.error(`Event ${id} is held, and blocks order ${String(key)}:`, cause),
})

await billing.migrate()
// Your own migrations would do this. The lock lets several replicas start at the same time.
await pool.query(`select pg_advisory_xact_lock(1);
  create table if not exists ledger (n bigserial primary key, order_id text, entry text, cents integer)`)

await billing.start()
console.log('Billing runs.')

// Lets running handlers finish, and hands its keys to the other replicas.
closeOnSignal(billing, pool)
