import { closeOnSignal, createOutbox, fromPg } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })

const outbox = createOutbox({ client: fromPg(pool) })
await outbox.migrate()

const publisher = redisStreamsPublisher({ url: process.env.REDIS_URL ?? 'redis://localhost' })
await outbox.relay({ publisher }).start()
closeOnSignal(outbox, pool)

await outbox.transaction(async (tx) => {
  await tx.query('insert into orders (id, status) values ($1, $2)', ['order-7', 'placed'])
  await outbox.enqueue(tx, { topic: 'orders', key: 'order-7', type: 'order.placed', payload: { total: 10 } })
})
