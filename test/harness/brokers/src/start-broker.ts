import { available, type ServerName } from '@inorder/harness'
import { publisherFor, readerFor, receiverFor } from './address.ts'
import { type Broker, type BrokerOptions, serverFaults, type StartedBroker } from './broker.ts'

interface BrokerPlan {
  readonly title: string
  /** The servers that must be installed. */
  readonly needs: readonly ServerName[]
  /** Loads the function that starts the broker. Loading all four clients takes seconds on a busy machine. */
  load(): Promise<(open: AsyncDisposableStack, options: BrokerOptions) => Promise<StartedBroker>>
}

export const brokerPlans = {
  redis: { title: 'Redis', needs: ['redis'], load: async () => (await import('./redis.ts')).redis },
  kafka: { title: 'Kafka', needs: ['kafka'], load: async () => (await import('./kafka.ts')).kafka },
  'kafka-cluster': {
    title: 'Kafka, three nodes',
    needs: ['kafka'],
    load: async () => (await import('./kafka.ts')).kafkaCluster,
  },
  rabbitmq: { title: 'RabbitMQ', needs: ['rabbitmq'], load: async () => (await import('./rabbitmq.ts')).rabbitMq },
  'rabbitmq-quorum': {
    title: 'RabbitMQ with quorum queues',
    needs: ['rabbitmq'],
    load: async () => (await import('./rabbitmq.ts')).rabbitMqForReceivers('quorum'),
  },
  'rabbitmq-classic': {
    title: 'RabbitMQ with classic queues',
    needs: ['rabbitmq'],
    load: async () => (await import('./rabbitmq.ts')).rabbitMqForReceivers('classic'),
  },
  sqs: { title: 'SQS FIFO (ElasticMQ)', needs: ['elasticmq'], load: async () => (await import('./sqs.ts')).elasticMq },
  sns: { title: 'SNS and SQS (fauxqs)', needs: [], load: async () => (await import('./sqs.ts')).fauxqs },
} as const satisfies Record<string, BrokerPlan>

export type BrokerName = keyof typeof brokerPlans

/** Whether the broker is installed. If it is not, this prints how to get it. */
export function canStartBroker(name: BrokerName): boolean {
  return brokerPlans[name].needs.every((server) => available(server, { own: true }))
}

/**
 * Starts a private broker. Kafka and RabbitMQ take about ten seconds, so the tests of a file should share one broker, and use
 * destinations of their own. A test that kills a broker starts its own.
 */
export async function startBroker(name: BrokerName, options: BrokerOptions = {}): Promise<Broker> {
  const plan: BrokerPlan = brokerPlans[name]
  const open = new AsyncDisposableStack()
  try {
    const started = await (await plan.load())(open, options)
    if (options.destinations !== undefined) await started.create(options.destinations)
    const { address, faults, server } = started
    return {
      ...started,
      title: plan.title,
      outage: faults.killed ?? serverFaults(server).paused,
      publisher: (settings) => publisherFor(address, settings),
      receiver: (destinations) => receiverFor(address, destinations),
      reader: (destinations) => readerFor(address, destinations),
      [Symbol.asyncDispose]: () => open.disposeAsync(),
    }
  } catch (error) {
    await open.disposeAsync()
    throw error
  }
}
