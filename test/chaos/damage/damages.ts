import {
  CreateQueueCommand,
  DeleteQueueCommand,
  GetQueueUrlCommand,
  PurgeQueueCommand,
  SQSClient,
} from '@aws-sdk/client-sqs'
import type { Random } from '@inorder/harness'
import { anybody, type BrokerAddress } from '@inorder/harness-brokers'
import { type Channel, connect } from 'amqplib'
import { Redis } from 'ioredis'
import kafkajs from 'kafkajs'

const topic = 'orders'
const group = 'billing'

type Damages = Readonly<Record<string, () => Promise<void>>>

/**
 * What an operator or a retention can do to a broker while at least 50 messages of `orders` wait there for the consumer `billing`.
 * The first damage of each broker always loses messages, and can be repeated.
 */
export function damagesOf(address: BrokerAddress, queue: string, random: Random): Damages {
  switch (address.kind) {
    case 'redis':
      return ofRedis(address.url, random)
    case 'kafka':
      return ofKafka(address.brokers, random)
    case 'rabbitmq':
      return ofRabbitMq(address.url, queue, address.queueType, random)
    case 'sqs':
      return ofSqs(address.endpoint, queue)
  }
}

/** Deletes all messages of a topic, as a retention does. A queue keeps no history anyway. */
export async function deleteHistory(address: BrokerAddress, name: string): Promise<void> {
  if (address.kind === 'redis') await byRedis(address.url)((redis) => redis.xtrim(name, 'MAXLEN', 0))()
  if (address.kind === 'kafka')
    await byKafka(address.brokers)(async (admin) =>
      admin.deleteTopicRecords({ topic: name, partitions: await admin.fetchTopicOffsets(name) }),
    )()
}

/** Skips everything that waits for `billing`, as an operator does with the broker's own tool. */
export function moveGroupToEnd(address: BrokerAddress): Promise<void> {
  if (address.kind === 'redis') return byRedis(address.url)((redis) => redis.xgroup('SETID', topic, group, '$'))()
  if (address.kind !== 'kafka') throw new Error(`The broker ${address.kind} has no consumer groups.`)
  return byKafka(address.brokers)(async (admin) =>
    admin.setOffsets({ groupId: group, topic, partitions: await admin.fetchTopicOffsets(topic) }),
  )()
}

export const byRedis = (url: string) => (work: (redis: Redis) => Promise<unknown>) => async () => {
  const redis = new Redis(url)
  await work(redis).finally(() => redis.disconnect())
}

export const byKafka =
  (brokers: readonly string[]) => (work: (admin: kafkajs.Admin) => Promise<unknown>) => async () => {
    const admin = new kafkajs.Kafka({ brokers: [...brokers], logLevel: kafkajs.logLevel.NOTHING }).admin()
    await admin.connect()
    await work(admin).finally(() => admin.disconnect())
  }

function ofRedis(url: string, random: Random): Damages {
  const by = byRedis(url)
  return {
    trimmed: by((redis) => redis.xtrim(topic, 'MAXLEN', random.below(40))),
    'entries deleted': by(async (redis) => {
      for (const [id] of await redis.xrevrange(topic, '+', '-', 'COUNT', 100))
        if (random.chance(0.3)) await redis.xdel(topic, id)
    }),
    'stream deleted': by((redis) => redis.del(topic)),
    'group deleted': by((redis) => redis.xgroup('DESTROY', topic, group)),
  }
}

function ofKafka(brokers: readonly string[], random: Random): Damages {
  const by = byKafka(brokers)
  return {
    'records deleted': by(async (admin) => {
      const partitions = (await admin.fetchTopicOffsets(topic)).map(({ partition, high }) => ({
        partition,
        offset: String(Math.max(0, Number(high) - random.below(5))),
      }))
      await admin.deleteTopicRecords({ topic, partitions })
    }),
    'partitions added': by((admin) =>
      admin.createPartitions({ topicPartitions: [{ topic, count: random.pick([4, 5, 7]) }] }),
    ),
    'group deleted': by((admin) => admin.deleteGroups([group])),
  }
}

function ofRabbitMq(url: string, queue: string, queueType: string, random: Random): Damages {
  const by = (work: (channel: Channel) => Promise<unknown>) => async () => {
    const model = await connect(url)
    await work(await model.createChannel()).finally(() => model.close())
  }
  return {
    purged: by((channel) => channel.purgeQueue(queue)),
    'queue deleted': by(async (channel) => {
      await channel.deleteQueue(queue)
      await channel.assertQueue(queue, { arguments: { 'x-queue-type': queueType, 'x-single-active-consumer': true } })
    }),
    'messages taken by another program': by(async (channel) => {
      for (let left = 1 + random.below(40); left > 0; left--) await channel.get(queue, { noAck: true })
    }),
  }
}

function ofSqs(endpoint: string, queue: string): Damages {
  const QueueName = `${queue}.fifo`
  const by = (work: (client: SQSClient, QueueUrl: string | undefined) => Promise<unknown>) => async () => {
    const client = new SQSClient({ ...anybody, endpoint })
    const { QueueUrl } = await client.send(new GetQueueUrlCommand({ QueueName }))
    await work(client, QueueUrl).finally(() => client.destroy())
  }
  return {
    purged: by((client, QueueUrl) => client.send(new PurgeQueueCommand({ QueueUrl }))),
    'queue deleted': by(async (client, QueueUrl) => {
      await client.send(new DeleteQueueCommand({ QueueUrl }))
      await client.send(new CreateQueueCommand({ QueueName, Attributes: { FifoQueue: 'true' } }))
    }),
  }
}
