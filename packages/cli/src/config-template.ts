/** The configuration for one broker. */
interface BrokerTemplate {
  /** The adapter and its client, to install next to the command line. */
  readonly packages: readonly [string, string]
  readonly publisherName: `${'kafka' | 'sqsFifo' | 'rabbitMq' | 'redisStreams'}Publisher`
  readonly imports: string
  readonly publisher: string
  readonly reader: string
}

export type BrokerName = 'kafka' | 'sqs-fifo' | 'rabbitmq' | 'redis-streams'

const templates: Readonly<Record<BrokerName, BrokerTemplate>> = {
  kafka: {
    packages: ['@inorder/relay-kafka', 'kafkajs'],
    publisherName: 'kafkaPublisher',
    imports: `import { kafkaPublisher, kafkaReader } from '@inorder/relay-kafka'`,
    publisher: `kafkaPublisher({ config: { brokers: [process.env.KAFKA_BROKER ?? 'localhost:9092'], clientId: 'inorder' } })`,
    reader: `kafkaReader({ config: { brokers: [process.env.KAFKA_BROKER ?? 'localhost:9092'] }, topics: ['orders'] })`,
  },
  'sqs-fifo': {
    packages: ['@inorder/relay-sqs-fifo', '@aws-sdk/client-sqs'],
    publisherName: 'sqsFifoPublisher',
    imports: `import { sqsFifoPublisher, sqsFifoReader } from '@inorder/relay-sqs-fifo'`,
    publisher: `sqsFifoPublisher({ config: {}, queue: ({ topic }) => \`\${topic}.fifo\` })`,
    reader: `sqsFifoReader({ config: {}, queues: ['orders.fifo'] })`,
  },
  rabbitmq: {
    packages: ['@inorder/relay-rabbitmq', 'amqplib'],
    publisherName: 'rabbitMqPublisher',
    imports: `import { rabbitMqPublisher, rabbitMqReader } from '@inorder/relay-rabbitmq'`,
    publisher: `rabbitMqPublisher({ url: process.env.RABBITMQ_URL ?? 'amqp://localhost', exchange: 'events', shards: 4 })`,
    reader: `rabbitMqReader({ url: process.env.RABBITMQ_URL ?? 'amqp://localhost', queues: ['orders-proof'] })`,
  },
  'redis-streams': {
    packages: ['@inorder/relay-redis-streams', 'ioredis'],
    publisherName: 'redisStreamsPublisher',
    imports: `import { redisStreamsPublisher, redisStreamsReader } from '@inorder/relay-redis-streams'`,
    publisher: `redisStreamsPublisher({ url: process.env.REDIS_URL ?? 'redis://localhost:6379' })`,
    reader: `redisStreamsReader({ url: process.env.REDIS_URL ?? 'redis://localhost:6379', streams: ['orders'] })`,
  },
}

export const brokerNames = Object.keys(templates) as readonly BrokerName[]

export function packagesFor(broker: BrokerName): readonly string[] {
  return ['@inorder/core', 'pg', ...templates[broker].packages]
}

export function adapterOf(broker: BrokerName): Pick<BrokerTemplate, 'packages' | 'publisherName'> {
  return templates[broker]
}

/** The text of an `inorder.config.ts`. */
export function configFor(broker: BrokerName): string {
  const { imports, publisher, reader } = templates[broker]
  return `import { defineConfig } from '@inorder/cli'
${imports}

// The connection string of the database comes from --url, INORDER_DATABASE_URL or DATABASE_URL.
export default defineConfig({
  schema: 'outbox',
  // The options of "inorder relay run". The publisher is a function, so that other commands do not need the broker.
  relay: {
    publisher: () => ${publisher},
  },
  // The port on which the relay serves /livez, /readyz and /metrics.
  http: { port: 8080 },
  // "inorder verify" reads events back from the broker with this reader. List your own topics, queues or streams.
  reader: () => ${reader},
})
`
}
