import { SQS } from '@aws-sdk/client-sqs'
import { until } from '@inorder/harness'
import { anybody } from '@inorder/harness-brokers'
import { connect } from 'amqplib'
import { Redis } from 'ioredis'
import kafkajs from 'kafkajs'
import type { PrintedPage } from '../printed-page.ts'
import { patiently, type Shop } from './shop-fixture.ts'

/**
 * Drops what waits for billing's loop, which must be stopped. Redis gets the commands of this section. The other brokers get the same
 * request from their client as the page's command line would send, because the harness has none of those programs.
 */
export async function dropBacklog({ name, broker: { server } }: Shop, section: PrintedPage): Promise<void> {
  const address = `127.0.0.1:${server.port}`
  if (name === 'redis-streams') {
    const redis = new Redis(server.port, '127.0.0.1')
    for (const [, words = ''] of section.text.matchAll(/`XGROUP ([^`]+)`/g))
      await redis.call('XGROUP', words.split(' '))
    redis.disconnect()
  } else if (name === 'rabbitmq') {
    const connection = await connect(`amqp://${address}`)
    const channel = await connection.createChannel()
    await until(async () => {
      if ((await channel.checkQueue('billing')).consumerCount > 0) throw new Error('The queue still has a consumer.')
    }, retrying)
    await channel.purgeQueue('billing')
    await connection.close()
  } else if (name === 'sqs-fifo') {
    const sqs = new SQS({ ...anybody, endpoint: `http://${address}` })
    await sqs.purgeQueue({ QueueUrl: (await sqs.getQueueUrl({ QueueName: 'orders.fifo' })).QueueUrl })
    sqs.destroy()
  } else {
    const admin = new kafkajs.Kafka({ brokers: [address], logLevel: kafkajs.logLevel.NOTHING }).admin()
    const partitions = await admin.fetchTopicOffsets('orders')
    // Kafka refuses this until the session of the stopped loop has expired.
    await until(() => admin.setOffsets({ groupId: 'billing', topic: 'orders', partitions }), retrying)
    await admin.disconnect()
  }
}

const retrying = { timeoutMs: patiently.timeout, everyMs: 200 }
