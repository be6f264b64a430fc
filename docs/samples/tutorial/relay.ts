import { closeOnSignal } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { outbox, pool } from './outbox.ts'

const publisher = redisStreamsPublisher({ url: process.env.REDIS_URL ?? 'redis://localhost:6379' })
const relay = outbox.relay({
  publisher,
  logger: console,
  onSignal: (signal) => {
    if (signal.kind !== 'published') return
    const [first] = signal.events
    console.log(`${first?.key ?? 'no key'}: ${signal.acknowledged} of ${signal.events.length} published`)
  },
})
await relay.start()
closeOnSignal(outbox, pool)
console.log('The relay runs.')
