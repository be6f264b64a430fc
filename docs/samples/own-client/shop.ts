import { closeOnSignal, createOutbox, fromPg } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, connectionTimeoutMillis: 5000, max: 15 })
const outbox = createOutbox({ client: fromPg(pool) })
await outbox.migrate()

const publisher = redisStreamsPublisher({ url: process.env.REDIS_URL ?? 'redis://localhost' })
await outbox.relay({ publisher }).start()
closeOnSignal(outbox, pool)

const id = await outbox.transaction(async (tx) => {
  const { rows } = await tx.query<{ id: number }>('insert into orders (total) values (10) returning id')
  const [order] = rows
  if (!order) throw new Error('The insert returned no order')
  await outbox.enqueue(tx, { topic: 'orders', key: order.id, type: 'order.placed', payload: { ...order, total: 10 } })
  return order.id
})

await outbox.transaction(async (tx) => {
  await tx.query('update orders set paid = true where id = $1', [id])
  await outbox.enqueue(tx, { topic: 'orders', key: id, type: 'order.paid', payload: { id } })
})
