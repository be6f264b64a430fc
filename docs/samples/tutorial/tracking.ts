import { closeOnSignal } from '@inorder/core'
import { createConsumer, permanent } from '@inorder/core/consumer'
import { redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { client, events, pool, redisUrl } from './setup.ts'

const failingParcel = process.argv[2]
const tracking = createConsumer({
  name: 'tracking',
  client,
  events,
  logger: console,
  receiver: redisStreamsReceiver({ url: redisUrl, stream: 'parcels' }),
  handlers: {
    async 'parcel.shipped'({ payload }, { tx }) {
      if (payload.id === failingParcel) throw permanent(new Error('The parcel has no address'))
      await tx.query('insert into tracking_steps values ($1, $2)', [payload.id, 'shipped'])
      console.log(`${payload.id} was shipped.`)
    },
    async 'parcel.delivered'({ payload }, { tx }) {
      await tx.query('insert into tracking_steps values ($1, $2)', [payload.id, 'delivered'])
      console.log(`${payload.id} was delivered.`)
    },
  },
})
await tracking.migrate()
await tracking.start()
closeOnSignal(tracking, pool)
