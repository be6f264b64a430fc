import { closeOnSignal, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { redisStreamsReceiver } from '@inorder/relay-redis-streams'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 20 })

const billing = createConsumer({
  name: 'billing',
  client: fromPg(pool),
  receiver: redisStreamsReceiver({ url: process.env.REDIS_URL ?? 'redis://localhost', stream: 'orders' }),
  handlers: {
    async 'order.placed'(event, { tx }) {
      const order = event.payload && new TextDecoder().decode(event.payload)
      await tx.query('insert into invoices values ($1, $2)', [event.key, order])
    },
    async 'order.cancelled'(event, { tx }) {
      await tx.query('delete from invoices where order_id = $1', [event.key])
    },
  },
})
await billing.migrate()
await billing.start()
closeOnSignal(billing, pool)
