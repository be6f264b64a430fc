import { closeOnSignal } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { outbox, pool } from './outbox.ts'

const publisher = redisStreamsPublisher({ url: process.env.REDIS_URL ?? 'redis://localhost' })
await outbox.relay({ publisher }).start()
closeOnSignal(outbox, pool)
console.log('The relay runs.')
