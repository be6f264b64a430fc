import { createOutbox, fromPg, type Publisher } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import pg from 'pg'

// The guides show these pieces one at a time. They are alternatives, and not one program.
declare const publisher: Publisher, kafka: Publisher, sqs: Publisher
declare const tx: pg.PoolClient, url: string, requestUuid: string
const pool = new pg.Pool()

const outbox = createOutbox({ client: fromPg(pool), serializeWrites: true })
await outbox.migrate()

const connection = await pool.connect()
try {
  await connection.query('begin')
  await connection.query("update orders set status = 'paid' where id = $1", ['order-7'])
  await outbox.enqueue(connection, { topic: 'orders', key: 'order-7', type: 'order.paid', payload: { total: 10 } })
  await connection.query('commit')
  outbox.wake()
} catch (error) {
  await connection.query('rollback')
  throw error
} finally {
  connection.release()
}

const { duplicate } = await outbox.enqueue(tx, {
  topic: 'orders',
  key: 'order-7',
  type: 'order.paid',
  payload: { total: 10 },
  eventId: requestUuid,
})
if (duplicate) console.log('This request already has its event.')

const oneHour = 60 * 60 * 1000
await outbox.enqueue(tx, { topic: 'reminders', key: 'order-7', payload: { total: 10 }, delayMs: oneHour })

await outbox.relay({ publisher, maxPerSecond: { emails: 50 } }).start()

await outbox.relay({ publisher: kafka, group: 'to-kafka', topics: ['orders'] }).start()
await outbox.relay({ publisher: sqs, group: 'to-sqs', topics: ['emails', 'reminders'] }).start()

await outbox.relay({ publisher, onExhausted: 'block' }).start()

redisStreamsPublisher({ url, cloudEvents: { source: 'https://shop.example/orders' } })
