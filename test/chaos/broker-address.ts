import type { Publisher, Receiver } from '@inorder/core'

/** A real broker, as a relay or a consumer process gets it. */
export type BrokerAddress =
  | { readonly kind: 'redis'; readonly url: string }
  | { readonly kind: 'kafka'; readonly brokers: readonly string[] }
  | { readonly kind: 'rabbitmq'; readonly url: string; readonly queueType: 'classic' | 'quorum' }
  | { readonly kind: 'sqs'; readonly endpoint: string }

/** Region and credentials for an emulator of SQS, which ignores them. */
export const anybody = { region: 'us-east-1', credentials: { accessKeyId: 'x', secretAccessKey: 'x' } } as const

/** A process loads only its own client: all four take seconds on a busy machine. */
const load = {
  redis: () => import('@inorder/relay-redis-streams'),
  kafka: () => import('../../packages/relay-kafka/test/clients.ts'),
  rabbitmq: () => import('@inorder/relay-rabbitmq'),
  sqs: () => import('@inorder/relay-sqs-fifo'),
}

/** A publisher with the options of a typical user. Each topic goes to the destination of the same name. */
export async function publisherFor(address: BrokerAddress, name: string): Promise<Publisher> {
  switch (address.kind) {
    case 'redis':
      return (await load.redis()).redisStreamsPublisher({ connection: address.url, name })
    case 'kafka':
      return (await load.kafka()).kafkaPublisher({
        config: { brokers: [...address.brokers] },
        name,
        requestTimeoutMs: 1000,
      })
    case 'rabbitmq':
      return (await load.rabbitmq()).rabbitMqPublisher({ url: `${address.url}?heartbeat=2`, exchange: '', name })
    case 'sqs':
      return (await load.sqs()).sqsFifoPublisher({
        config: { ...anybody, endpoint: address.endpoint },
        queue: ({ topic }) => `${topic}.fifo`,
        binary: 'base64',
        name,
      })
  }
}

/** Each broker waits at most 6 s for a silent receiver, so that another replica takes over during a freeze. */
export async function receiverFor(address: BrokerAddress, topics: readonly string[]): Promise<Receiver> {
  const [topic = '', ...more] = topics
  if (more.length > 0 && address.kind !== 'redis') throw new Error('Campaigns receive several topics only from Redis')
  switch (address.kind) {
    case 'redis':
      return (await load.redis()).redisStreamsReceiver({ url: address.url, stream: topics })
    case 'kafka':
      return (await load.kafka()).kafkaReceiver({
        config: { brokers: [...address.brokers] },
        topic,
        sessionTimeoutMs: 6000,
      })
    case 'rabbitmq':
      return (await load.rabbitmq()).rabbitMqReceiver({
        url: `${address.url}?heartbeat=2`,
        queue: topic,
        queueArguments: { 'x-queue-type': address.queueType },
      })
    case 'sqs':
      return (await load.sqs()).sqsFifoReceiver({
        config: { ...anybody, endpoint: address.endpoint },
        queueUrl: `${topic}.fifo`,
        visibilityTimeoutMs: 5000,
      })
  }
}
