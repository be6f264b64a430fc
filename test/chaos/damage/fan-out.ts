import { SNS } from '@aws-sdk/client-sns'
import type { Publisher, Receiver } from '@inorder/core'
import { anybody, type Broker } from '@inorder/harness-brokers'
import { rabbitMqPublisher, rabbitMqReceiver } from '@inorder/relay-rabbitmq'
import { snsFifoPublisher } from '@inorder/relay-sqs-fifo/sns'

/** How events get from a relay to the consumers. A `Broker` is a route too, but with one queue for all consumers. */
export interface Route {
  readonly address: Broker['address']
  publisher(): Promise<Publisher>
  receiver(topics: readonly string[], queue: string): Promise<Receiver>
}

/** Whether the broker keeps messages after they were read, and so has consumer groups with positions. */
export const hasPositions = ({ address }: Route): boolean => address.kind === 'redis' || address.kind === 'kafka'

/** Gives every consumer all events. On RabbitMQ and SNS, a consumer's queue exists only from its first start. */
export function fanOut(broker: Broker): Route {
  const { address } = broker
  if (address.kind === 'sqs') return throughSns(broker, address.endpoint)
  if (address.kind !== 'rabbitmq') return broker
  const [{ url, queueType }, exchange] = [address, 'events']
  return {
    address,
    publisher: () => Promise.resolve(rabbitMqPublisher({ url, exchange })),
    receiver(topics, queue) {
      const bindings = topics.map((routingKey) => ({ exchange, routingKey }))
      return Promise.resolve(rabbitMqReceiver({ url, queue, bindings, queueArguments: { 'x-queue-type': queueType } }))
    },
  }
}

function throughSns(broker: Broker, endpoint: string): Route {
  const config = { ...anybody, endpoint }
  const arnOf = (kind: string, name: string): string => `arn:aws:${kind}:${config.region}:000000000000:${name}.fifo`
  async function withClient(use: (sns: SNS) => Promise<unknown>): Promise<void> {
    const sns = new SNS(config)
    await use(sns).finally(() => sns.destroy())
  }
  return {
    address: broker.address,
    async publisher() {
      for (const name of ['orders', 'carts'])
        await withClient((sns) => sns.createTopic({ Name: `${name}.fifo`, Attributes: { FifoTopic: 'true' } }))
      return snsFifoPublisher({ config, topic: ({ topic }) => arnOf('sns', topic) })
    },
    async receiver(topics, queue) {
      await broker.create([queue])
      for (const topic of topics) {
        const subscription = { TopicArn: arnOf('sns', topic), Protocol: 'sqs', Endpoint: arnOf('sqs', queue) }
        await withClient((sns) => sns.subscribe({ ...subscription, Attributes: { RawMessageDelivery: 'true' } }))
      }
      return broker.receiver([queue])
    },
  }
}
