import { closeOnSignal } from '@inorder/core'
import { createConsumer, permanent } from '@inorder/core/consumer'
import { redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { client, events, pool } from './outbox.ts'

const broken = process.argv[2]
const billing = createConsumer({
  name: 'billing',
  client,
  events,
  receiver: redisStreamsReceiver({ url: process.env.REDIS_URL ?? 'redis://localhost', stream: 'orders' }),
  handlers: {
    async orders({ payload: { id, step } }, { tx }) {
      if (id === broken) throw permanent(new Error(`${id} has no address`))
      await tx.query('insert into invoices values ($1, $2)', [id, step])
      console.log(id, step)
    },
  },
  onFailed: ({ key }) => console.log(key, 'is held'),
})
await billing.migrate()
await billing.start()
closeOnSignal(billing, pool)
