import type { Receiver } from '@inorder/core'
import { rabbitMqPublisher, rabbitMqReceiver } from '@inorder/relay-rabbitmq'
import { firstUse, setting } from '../settings.ts'
import { type Broker, type ConsumerName, consumerNames, topic } from './broker.ts'

const exchange = topic

/** One exchange, and a quorum queue for each consumer. The publisher's routing key is the topic. */
export function rabbitMqBroker(): Broker {
  const url = setting('RABBITMQ_URL')
  const receiver = (name: ConsumerName): Receiver =>
    rabbitMqReceiver({ url, queue: `${topic}.${name}`, bindings: [{ exchange, routingKey: topic }] })
  return {
    publisher: () => rabbitMqPublisher({ url, exchange }),
    receiver,
    async setUp() {
      // The check declares and binds the queue. Both must exist before the first event, or one consumer would miss it.
      for (const name of consumerNames)
        await firstUse('RABBITMQ_URL', receiver(name).check?.({ name, signal: AbortSignal.timeout(30_000) }))
    },
  }
}
