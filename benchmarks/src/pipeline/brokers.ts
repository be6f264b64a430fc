import { createKafkaTopics, startKafka, startRabbitMq, startRedis } from '@inorder/harness'
import { kafkaReader } from '@inorder/relay-kafka'
import { connect } from 'amqplib'
import { Redis } from 'ioredis'
import kafkajs from 'kafkajs'
import { type BrokerAddress, type Step, stepOf } from './orders.ts'
import { until } from './turn.ts'

export interface Broker extends AsyncDisposable {
  readonly address: BrokerAddress
  create(destination: string): Promise<unknown>
  /** Everything in a destination, in its order. The destination may be gone afterwards. */
  take(destination: string): Promise<Step[]>
}

export const brokerNames = { redis: 'Redis', kafka: 'Kafka', rabbitmq: 'RabbitMQ' } as const

export const startBroker: Record<BrokerAddress['kind'], () => Promise<Broker>> = {
  async redis() {
    const server = await startRedis({ appendOnly: false })
    const redis = new Redis(server.url)
    return {
      address: { kind: 'redis', address: server.url },
      create: () => Promise.resolve(),
      async take(stream) {
        const entries = await redis.xrangeBuffer(stream, '-', '+')
        await redis.del(stream)
        return entries.map(([, fields]) => stepOf(fields.at(-1)))
      },
      async [Symbol.asyncDispose]() {
        redis.disconnect()
        await server.stop()
      },
    }
  },
  async kafka() {
    const server = await startKafka()
    const config = { brokers: [server.broker] }
    const admin = new kafkajs.Kafka({ ...config, logLevel: kafkajs.logLevel.NOTHING, retry: { retries: 10 } }).admin()
    await admin.connect()
    return {
      address: { kind: 'kafka', address: server.broker },
      create: (topic) => createKafkaTopics(admin, [{ topic, numPartitions: 3 }]),
      async take(topic) {
        const steps: Step[] = []
        for await (const arrival of kafkaReader({ config, topics: [topic] }).read(AbortSignal.timeout(60_000)))
          if ('event' in arrival) steps.push(stepOf(arrival.event.payload))
        return steps
      },
      async [Symbol.asyncDispose]() {
        await admin.disconnect()
        await server.stop()
      },
    }
  },
  async rabbitmq() {
    const server = await startRabbitMq()
    const model = await connect(server.url)
    const channel = await model.createChannel()
    return {
      address: { kind: 'rabbitmq', address: server.url },
      create: (queue) => channel.assertQueue(queue, { durable: true, arguments: { 'x-single-active-consumer': true } }),
      async take(queue) {
        const steps: Step[] = []
        const { messageCount } = await channel.checkQueue(queue)
        await channel.consume(queue, (message) => message && steps.push(stepOf(message.content)), { noAck: true })
        await until(`the messages of ${queue}`, () => steps.length >= messageCount, 50)
        await channel.deleteQueue(queue)
        return steps
      },
      async [Symbol.asyncDispose]() {
        await model.close()
        await server.stop()
      },
    }
  },
}
