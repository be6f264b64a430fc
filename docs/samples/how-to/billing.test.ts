import { createOutbox, fromPg } from '@inorder/core'
import { createConsumer, type HandlersFor } from '@inorder/core/consumer'
import { memoryBroker, memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import pg from 'pg'
import { afterAll, beforeEach, expect, test } from 'vitest'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 20 })
const client = fromPg(pool)
const handlers: HandlersFor<typeof client> = {
  orders: ({ key }, { tx }) => tx.query('insert into invoices (order_id) values ($1)', [key]),
}
const order = { topic: 'orders', key: 'order-1', payload: { total: 10 } }
beforeEach(() => pool.query('delete from invoices'))
afterAll(() => pool.end())

test('a duplicate gets no second invoice', async ({ signal }) => {
  const broker = memoryBroker()
  await using outbox = createOutbox({ client, schema: 'billing_test' })
  await using billing = createConsumer({ name: 'billing_test', client, handlers, receiver: memoryReceiver(broker) })
  await Promise.all([outbox.migrate(), billing.migrate()])
  await billing.start()

  broker.loseAcknowledgement()
  await outbox.transaction((tx) => outbox.enqueue(tx, order))
  await outbox.relay({ publisher: memoryPublisher(broker) }).drain()
  await broker.untilReceived(billing.name, { signal })

  expect(await billing.drain()).toMatchObject({ handled: 1, duplicates: 1 })
  expect((await pool.query('select from invoices')).rowCount).toBe(1)
})
