import { SNS } from '@aws-sdk/client-sns'
import { SQS } from '@aws-sdk/client-sqs'
import type { Publisher, Receiver } from '@inorder/core'
import { anybody, type Broker, publisherFor, receiverFor } from '@inorder/harness-brokers'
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

/**
 * Gives every consumer all events. On RabbitMQ and SNS, a consumer's queue exists only from its first start. An address is enough, so
 * that another process can take the same route.
 */
export function fanOut(
  { address }: Pick<Broker, 'address'>,
  allTopics: readonly string[] = ['orders', 'carts'],
): Route {
  if (address.kind === 'sqs') return throughSns(address.endpoint, allTopics)
  if (address.kind !== 'rabbitmq')
    return { address, publisher: () => publisherFor(address), receiver: (topics) => receiverFor(address, topics) }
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

function throughSns(endpoint: string, allTopics: readonly string[]): Route {
  const address = { kind: 'sqs', endpoint } as const
  const config = { ...anybody, endpoint }
  const arnOf = (kind: string, name: string): string => `arn:aws:${kind}:${config.region}:000000000000:${name}.fifo`
  async function withClient(use: (sns: SNS) => Promise<unknown>): Promise<void> {
    const sns = new SNS(config)
    await use(sns).finally(() => sns.destroy())
  }
  return {
    address,
    async publisher() {
      for (const name of allTopics)
        await withClient((sns) => sns.createTopic({ Name: `${name}.fifo`, Attributes: { FifoTopic: 'true' } }))
      return snsFifoPublisher({ config, topic: ({ topic }) => arnOf('sns', topic) })
    },
    async receiver(topics, queue) {
      const sqs = new SQS(config)
      await sqs
        .createQueue({ QueueName: `${queue}.fifo`, Attributes: { FifoQueue: 'true' } })
        .finally(() => sqs.destroy())
      for (const topic of topics) {
        const subscription = { TopicArn: arnOf('sns', topic), Protocol: 'sqs', Endpoint: arnOf('sqs', queue) }
        await withClient((sns) => sns.subscribe({ ...subscription, Attributes: { RawMessageDelivery: 'true' } }))
      }
      return receiverFor(address, [queue])
    },
  }
}
