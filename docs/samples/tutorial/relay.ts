import { closeOnSignal } from '@inorder/core'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { outbox, pool, redisUrl } from './setup.ts'

const publisher = redisStreamsPublisher({ url: redisUrl })
const relay = outbox.relay({ publisher, logger: console })
await relay.start()
closeOnSignal(outbox, pool)
console.log('The relay is running.')
