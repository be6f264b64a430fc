import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { firstUse, setting } from '../settings.ts'
import { type Broker, consumerNames, topic } from './broker.ts'

/** One stream, and a consumer group for each consumer. */
export function redisBroker(): Broker {
  const url = setting('REDIS_URL')
  const receiver = redisStreamsReceiver({ url, stream: topic })
  return {
    publisher: () => redisStreamsPublisher({ url }),
    receiver: () => receiver,
    async setUp() {
      // The check creates the group.
      for (const name of consumerNames)
        await firstUse('REDIS_URL', receiver.check?.({ name, signal: AbortSignal.timeout(10_000) }))
    },
  }
}
