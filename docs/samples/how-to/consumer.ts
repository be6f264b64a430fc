import { closeOnSignal, fromPg, readJson } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { redisStreamsReceiver } from '@inorder/relay-redis-streams'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 16 })
const billing = createConsumer({
  name: 'billing',
  client: fromPg(pool),
  receiver: redisStreamsReceiver({ url: process.env.REDIS_URL ?? 'redis://localhost', stream: 'orders' }),
  handlers: {
    'order.placed': (event, { tx }) => tx.query('insert into invoices values ($1, $2)', [event.key, readJson(event)]),
  },
})
await billing.migrate()
await billing.start()
closeOnSignal(billing, pool)
