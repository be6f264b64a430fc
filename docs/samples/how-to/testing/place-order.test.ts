import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { readJson } from '@inorder/core'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import pg from 'pg'
import { openOutbox, placeOrder } from './place-order.ts'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
// Each test file has its own schema. Otherwise relays of other files would publish its events.
const schema = 'place_order_test'
const outbox = openOutbox(pool, schema)

before(async () => {
  await pool.query(`drop schema if exists ${schema} cascade`)
  await outbox.migrate()
  await pool.query('create table if not exists orders (id text primary key, status text not null)')
  await pool.query('delete from orders')
})

after(async () => {
  await outbox.close()
  await pool.end()
})

test('placing an order publishes one event', async () => {
  const broker = memoryBroker()
  await placeOrder(outbox, pool, 'order-1')
  const counts = await outbox.relay({ publisher: memoryPublisher(broker) }).drain()

  assert.equal(counts.published, 1)
  const [delivery] = broker.to('orders')
  assert.equal(delivery?.key, 'order-1')
  assert.equal(delivery.type, 'order.placed')
  assert.deepEqual(readJson(delivery), { id: 'order-1' })
})

test('a refused order publishes no event', async () => {
  const broker = memoryBroker()
  await assert.rejects(placeOrder(outbox, pool, 'order-1'), { code: '23505' })
  await outbox.relay({ publisher: memoryPublisher(broker) }).drain()
  assert.equal(broker.count, 0)
})

test('a permanently rejected event is reported, and the next one is published', async () => {
  const broker = memoryBroker()
  const fault = broker.reject({ key: 'order-2' }, { as: 'permanent' })
  await placeOrder(outbox, pool, 'order-2')
  await placeOrder(outbox, pool, 'order-3')
  const failed: string[] = []
  const publisher = memoryPublisher(broker)
  const counts = await outbox.relay({ publisher, onFailed: ({ key }) => void failed.push(String(key)) }).drain()

  assert.equal(fault.hits, 1)
  assert.deepEqual(failed, ['order-2'])
  assert.deepEqual([counts.published, counts.failed], [1, 1])
})

test('an event is published after an outage of the broker', async () => {
  const broker = memoryBroker()
  const outage = broker.unavailable({ destination: 'orders', times: 3 })
  await placeOrder(outbox, pool, 'order-4')
  const counts = await outbox.relay({ publisher: memoryPublisher(broker) }).drain()

  assert.equal(outage.hits, 3)
  assert.deepEqual([counts.published, counts.failedAttempts], [1, 0])
})

test('a rejected event is retried without a wait', async () => {
  const broker = memoryBroker()
  broker.reject({ key: 'order-7' }, { times: 2 })
  await placeOrder(outbox, pool, 'order-7')
  const counts = await outbox.relay({ publisher: memoryPublisher(broker), backoffMinMs: 0 }).drain()

  assert.deepEqual([counts.published, counts.failedAttempts], [1, 2])
})

test('an event can arrive twice with the same event id', async () => {
  const broker = memoryBroker()
  broker.loseAcknowledgement({ match: { key: 'order-5' } })
  await placeOrder(outbox, pool, 'order-5')
  await outbox.relay({ publisher: memoryPublisher(broker) }).drain()

  const ids = broker.to('orders').map(({ eventId }) => eventId)
  assert.equal(ids.length, 2)
  assert.equal(new Set(ids).size, 1)
})

test('a running relay publishes an event', async () => {
  const broker = memoryBroker()
  const relay = outbox.relay({ publisher: memoryPublisher(broker) })
  await relay.start()
  await placeOrder(outbox, pool, 'order-6')
  await broker.until(({ count }) => count === 1, { signal: AbortSignal.timeout(5000) })
  await relay.stop()
})
