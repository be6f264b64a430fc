import { CreateQueueCommand, SQSClient, type SQSClientConfig } from '@aws-sdk/client-sqs'
import type { DestinationReader, Publisher } from '@inorder/core'
import {
  createKafkaTopics,
  type OwnServer,
  startElasticMq,
  startKafka,
  startRabbitMq,
  startRedis,
  type TcpProxy,
} from '@inorder/harness'
import { rabbitMqPublisher, rabbitMqReader } from '@inorder/relay-rabbitmq'
import { redisStreamsPublisher, redisStreamsReader } from '@inorder/relay-redis-streams'
import { sqsFifoPublisher, sqsFifoReader } from '@inorder/relay-sqs-fifo'
import { connect } from 'amqplib'
import kafkajs from 'kafkajs'
import { kafkaPublisher, kafkaReader } from '../../../packages/relay-kafka/test/clients.ts'

/** A private broker, a publisher to its destination `orders`, and a reader of it. */
export interface Destination {
  readonly server: OwnServer
  readonly publisher: Publisher
  readonly reader: DestinationReader
}

/** The address of a server, or of the proxy that then leads to it. */
function through(proxy: TcpProxy | undefined, { port }: OwnServer, address: string): string {
  proxy?.retarget(port)
  return address.replace(`:${port}`, `:${proxy?.port ?? port}`)
}

export async function redisDestination(proxy?: TcpProxy): Promise<Destination> {
  const server = await startRedis({ appendOnly: true })
  return {
    server,
    publisher: redisStreamsPublisher({ connection: through(proxy, server, server.url) }),
    reader: redisStreamsReader({ connection: server.url, streams: ['orders'] }),
  }
}

export async function kafkaDestination(proxy?: TcpProxy): Promise<Destination> {
  const server = await startKafka(proxy && { advertisedPort: proxy.port })
  const config = { brokers: [through(proxy, server, server.broker)] }
  const admin = new kafkajs.Kafka({ ...config, logLevel: kafkajs.logLevel.NOTHING }).admin()
  await admin.connect()
  await createKafkaTopics(admin, [{ topic: 'orders', numPartitions: 3 }])
  await admin.disconnect()
  // Tests with a proxy wait for several timeouts.
  const publisher = kafkaPublisher({ config, ...(proxy && { requestTimeoutMs: 1000 }) })
  return { server, publisher, reader: kafkaReader({ config, topics: ['orders'] }) }
}

export async function rabbitMqDestination(): Promise<Destination> {
  const server = await startRabbitMq()
  const model = await connect(server.url)
  const channel = await model.createChannel()
  // Not a quorum queue: RabbitMQ 3.10 elects no leader for one of a single node that was killed.
  await channel.assertQueue('orders', { durable: true })
  await model.close()
  // RabbitMQ 3.10 can confirm a new queue and lose it when it is killed within the next seconds.
  if (model.connection.serverProperties.version.startsWith('3.')) await server.ctl('eval', 'mnesia:sync_log().')
  return {
    server,
    publisher: rabbitMqPublisher({ url: server.url, exchange: '' }),
    reader: rabbitMqReader({ url: server.url, queues: ['orders'] }),
  }
}

export async function sqsDestination(proxy?: TcpProxy): Promise<Destination> {
  const server = await startElasticMq()
  const config: SQSClientConfig = {
    endpoint: through(proxy, server, server.endpoint),
    region: 'us-east-1',
    credentials: { accessKeyId: 'x', secretAccessKey: 'x' },
  }
  const client = new SQSClient(config)
  await client.send(new CreateQueueCommand({ QueueName: 'orders.fifo', Attributes: { FifoQueue: 'true' } }))
  client.destroy()
  return {
    server,
    // Its check fails because of another queue, which must not decide about timeouts.
    publisher: sqsFifoPublisher({
      config,
      queue: 'orders.fifo',
      ...(proxy && { queues: ['orders.fifo', 'missing.fifo'] }),
    }),
    reader: sqsFifoReader({ config, queues: ['orders.fifo'] }),
  }
}
