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
  const { rowCount } = await connection.query("update orders set status = 'paid' where id = 7 and status = 'placed'")
  if (rowCount === 1) await outbox.enqueue(connection, { topic: 'orders', key: 7, type: 'order.paid', payload: {} })
  await connection.query('commit')
  outbox.wake()
} catch (error) {
  await connection.query('rollback')
  throw error
} finally {
  connection.release()
}

const repeated = new Error('This request has already taken effect')
try {
  await outbox.transaction(async (tx) => {
    await tx.query("update orders set status = 'paid' where id = 7")
    const event = { topic: 'orders', key: 7, type: 'order.paid', payload: { total: 10 }, eventId: requestUuid }
    const { duplicate } = await outbox.enqueue(tx, event)
    // This rolls the update back, which could otherwise undo a later change of the order.
    if (duplicate) throw repeated
  })
} catch (error) {
  if (error !== repeated) throw error
}

const oneHour = 60 * 60 * 1000
await outbox.enqueue(tx, { topic: 'reminders', key: 'order-7', payload: { total: 10 }, delayMs: oneHour })

await outbox.relay({ publisher, maxPerSecond: { emails: 50 } }).start()

await outbox.relay({ publisher: kafka, group: 'to-kafka', topics: ['orders'] }).start()
await outbox.relay({ publisher: sqs, group: 'to-sqs', topics: ['emails', 'reminders'] }).start()

await outbox.relay({ publisher, onExhausted: 'block' }).start()

redisStreamsPublisher({ url, cloudEvents: { source: 'https://shop.example/orders' } })
