import { decodeRecord } from '@inorder/relay-kafka'
import { Kafka } from 'kafkajs'
import { apply } from './apply.ts'

const brokers = (process.env.KAFKA_BROKERS ?? 'localhost:9092').split(',').map((broker) => broker.trim())
const consumer = new Kafka({ brokers }).consumer({ groupId: 'billing', allowAutoTopicCreation: false })
consumer.on(consumer.events.CRASH, () => process.exit(1))
await consumer.connect()
// Without `fromBeginning`, a new group would miss all events from before its first start.
await consumer.subscribe({ topic: 'orders', fromBeginning: true })
await consumer.run({
  // Some other clients would commit a record in the background, while `apply` is still retrying it.
  autoCommit: false,
  async eachMessage({ topic, partition, message }) {
    await apply(decodeRecord(message))
    await consumer.commitOffsets([{ topic, partition, offset: String(BigInt(message.offset) + 1n) }])
  },
})
