import { createKafkaTopics, startKafka, startProxy } from '@inorder/harness'
import { kafkaReader } from '@inorder/relay-kafka'
import kafkajs from 'kafkajs'
import { topics } from '../event-mix.ts'
import { readArrivals } from '../broker.ts'
import { type BrokerPlan, serverBreakages } from './real-broker.ts'

/** One node of Kafka behind a proxy, three partitions a topic. */
export const kafka: BrokerPlan = {
  needs: ['kafka'],
  title: 'Kafka',
  async start(open) {
    // Clients connect to the broker's advertised address, which must be that of the proxy.
    const proxy = open.use(await startProxy(1))
    const server = open.use(await startKafka({ advertisedPort: proxy.port }))
    proxy.retarget(server.port)
    const brokers = [`127.0.0.1:${proxy.port}`]
    await createTopics(brokers, 3, 1)
    return {
      address: { kind: 'kafka', brokers },
      proxy,
      read: () => readArrivals(kafkaReader({ config: { brokers }, topics })),
      sendForeign: (topic, text) => sendForeign(brokers, topic, text),
      breakages: serverBreakages(server),
    }
  },
}

/** Creates the topics of the event mix. */
export async function createTopics(
  brokers: readonly string[],
  numPartitions: number,
  replicationFactor: number,
  config: Readonly<Record<string, string>> = {},
): Promise<void> {
  const admin = clientOf(brokers).admin()
  await admin.connect()
  const configEntries = Object.entries(config).map(([name, value]) => ({ name, value }))
  await createKafkaTopics(
    admin,
    topics.map((topic) => ({ topic, numPartitions, replicationFactor, configEntries })),
  )
  await admin.disconnect()
}

export async function sendForeign(brokers: readonly string[], topic: string, value: string): Promise<void> {
  const producer = clientOf(brokers).producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner })
  await producer.connect()
  await producer.send({ topic, messages: [{ value }] })
  await producer.disconnect()
}

function clientOf(brokers: readonly string[]): kafkajs.Kafka {
  const retry = { retries: 10, initialRetryTime: 50 }
  return new kafkajs.Kafka({ brokers: [...brokers], logLevel: kafkajs.logLevel.NOTHING, retry })
}
