import { createKafkaTopics, startKafka, startRedis } from '@inorder/harness'
import kafkajs from 'kafkajs'
import { envelopeOf, fillStream } from '../pipeline/fill-stream.ts'
import type { Step } from '../pipeline/orders.ts'
import type { Orders } from './orders.ts'
import { partitions } from './plan.ts'

export interface Broker {
  readonly address: Orders['broker']
  create(stream: string): Promise<void>
  /** Adds a backlog whose ids follow `lastId`. */
  fill(stream: string, lastId: number, payloads: readonly Step[]): Promise<unknown>
}

export async function openRedis(open: AsyncDisposableStack): Promise<Broker> {
  // Large payloads would start a rewrite of the append-only file, which takes CPU time from whichever variant has its turn.
  const config = { appendfsync: 'everysec', 'auto-aof-rewrite-percentage': '0' }
  const redis = open.use(await startRedis({ appendOnly: true, config }))
  return {
    address: { kind: 'redis', url: redis.url },
    create: () => Promise.resolve(),
    fill: (...backlog) => fillStream(redis.port, ...backlog),
  }
}

export async function openKafka(open: AsyncDisposableStack): Promise<Broker> {
  const brokers = [open.use(await startKafka()).broker]
  const client = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING, retry: { retries: 10 } })
  const [admin, producer] = [
    client.admin(),
    client.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner }),
  ]
  for (const each of [admin, producer]) {
    await each.connect()
    open.use({ [Symbol.asyncDispose]: () => each.disconnect() })
  }
  return {
    address: { kind: 'kafka', brokers },
    create: (topic) => createKafkaTopics(admin, [{ topic, numPartitions: partitions }]),
    fill: (topic, lastId, payloads) =>
      producer.send({
        topic,
        messages: payloads.map((payload, index) => {
          const { fields, headers } = envelopeOf(lastId + index + 1, payload)
          return { key: `key-${payload.key}`, headers: { ...fields, ...headers }, value: JSON.stringify(payload) }
        }),
      }),
  }
}
