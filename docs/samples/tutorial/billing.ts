import { closeOnSignal, fromPg } from '@inorder/core'
import { createConsumer, permanent } from '@inorder/core/consumer'
import { redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { pool } from './outbox.ts'

// Name an order on the command line, and its handler fails.
const broken = process.argv[2]

const billing = createConsumer({
  name: 'billing',
  client: fromPg(pool),
  receiver: redisStreamsReceiver({ url: process.env.REDIS_URL ?? 'redis://localhost:6379', stream: 'orders' }),
  handlers: {
    async orders({ key, type }, { tx }) {
      if (key === broken) throw permanent(new Error(`${key} has no address`))
      await tx.query('insert into invoices (order_id, about) values ($1, $2)', [key, type])
      console.log(key, type)
    },
  },
  onFailed: ({ key }, cause) => console.log(`${key ?? 'An event'} is held: ${String(cause)}`),
})
await billing.migrate()
await billing.start()
closeOnSignal(billing, pool)
console.log('Billing runs.')
