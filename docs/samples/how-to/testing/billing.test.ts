import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { memoryBroker, memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import pg from 'pg'
import { createBilling } from './billing.ts'
import { openOutbox, placeOrder } from './place-order.ts'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const outbox = openOutbox(pool, 'billing_test')

after(async () => {
  await outbox.close()
  await pool.end()
})

test('an order has one invoice, although its event arrives twice', async () => {
  await pool.query(`
    drop schema if exists billing_test, inbox_billing_test cascade;
    create table if not exists orders (id text primary key, status text not null);
    create table if not exists invoices (order_id text);
    truncate orders, invoices`)
  await outbox.migrate()

  const broker = memoryBroker()
  await using billing = createBilling(pool, memoryReceiver(broker), 'billing_test')
  await billing.migrate()
  await billing.start()

  broker.loseAcknowledgement()
  await placeOrder(outbox, pool, 'order-1')
  await outbox.relay({ publisher: memoryPublisher(broker) }).drain()
  await broker.untilReceived(billing.name, { signal: AbortSignal.timeout(20_000) })
  const counts = await billing.drain()

  assert.equal(counts.duplicates, 1)
  assert.deepEqual((await pool.query('select order_id from invoices')).rows, [{ order_id: 'order-1' }])
})
