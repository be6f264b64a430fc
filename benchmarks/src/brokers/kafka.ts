import type { OutboxEvent } from '@inorder/core'
import { createKafkaTopics, startKafka } from '@inorder/harness'
import { kafkaPublisher } from '@inorder/relay-kafka'
import kafkajs, { type Message } from 'kafkajs'
import { partitionOf, recordOf } from '../../../packages/relay-kafka/src/record.ts'
import { type BareClient, type BrokerUnderTest, slices, withWorkers } from './broker-under-test.ts'

const partitions = 3
/** Records in a batch of the bare client. Larger batches are not faster. */
const batch = 2000

export async function kafkaUnderTest(): Promise<BrokerUnderTest> {
  const server = await startKafka()
  const kafka = new kafkajs.Kafka({
    brokers: [server.broker],
    logLevel: kafkajs.logLevel.NOTHING,
    retry: { retries: 10 },
  })
  const admin = kafka.admin()
  await admin.connect()
  await createKafkaTopics(admin, [{ topic: 'orders', numPartitions: partitions }])
  return {
    name: 'kafka',
    server,
    destination: async () => 'orders',
    publisher: () => kafkaPublisher({ config: { brokers: [server.broker] } }),
    bare: () => bareKafka(kafka),
    async count() {
      const offsets = await admin.fetchTopicOffsets('orders')
      return offsets.reduce((sum, { high }) => sum + Number(high), 0)
    },
    sizes: { many: 50_000, one: 50_000, memory: 200_000 },
    restart: 'killed',
    async [Symbol.asyncDispose]() {
      await admin.disconnect().catch(() => undefined)
      await server.stop()
    },
  }
}

/** Keeps one batch in flight per partition. With more, or with several partitions in a call, kafkajs loses order or events. */
async function bareKafka(kafka: kafkajs.Kafka): Promise<BareClient> {
  const producer = kafka.producer({
    idempotent: true,
    maxInFlightRequests: 5,
    createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
  })
  await producer.connect()
  const prepare = (events: readonly OutboxEvent[]): (() => Promise<void>) => {
    const records: Message[][] = Array.from({ length: partitions }, () => [])
    for (const event of events) {
      const partition = partitionOf(event, partitions)
      records[partition]?.push(recordOf(event, partition))
    }
    const send = (messages: Message[]): Promise<unknown> => producer.send({ topic: 'orders', messages, acks: -1 })
    const batches = records.map((each) => slices(each, batch))
    return async () => {
      await Promise.all(batches.map((each) => withWorkers(each, 1, send)))
    }
  }
  return { prepareMany: prepare, prepareOne: prepare, close: () => producer.disconnect() }
}
