import { CreateQueueCommand, GetQueueUrlCommand, SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs'
import { startElasticMq, startProxy } from '@inorder/harness'
import { sqsFifoReader } from '@inorder/relay-sqs-fifo'
import { anybody } from '../broker-address.ts'
import { topics } from '../event-mix.ts'
import { readArrivals } from '../broker.ts'
import { type BrokerPlan, serverBreakages } from './real-broker.ts'

/** ElasticMQ keeps everything in memory, so it is not killed. */
export const sqs: BrokerPlan = {
  needs: ['elasticmq'],
  title: 'SQS FIFO (ElasticMQ)',
  async start(open) {
    const server = open.use(await startElasticMq())
    const proxy = open.use(await startProxy(server.port))
    const queues = topics.map((topic) => `${topic}.fifo`)
    const config = { ...anybody, endpoint: server.endpoint }
    const client = new SQSClient(config)
    open.defer(async () => client.destroy())
    for (const QueueName of queues)
      await client.send(new CreateQueueCommand({ QueueName, Attributes: { FifoQueue: 'true' } }))
    const { paused } = serverBreakages(server)
    return {
      address: { kind: 'sqs', endpoint: `http://127.0.0.1:${proxy.port}` },
      proxy,
      read: () => readArrivals(sqsFifoReader({ config, queues })),
      async sendForeign(topic, MessageBody) {
        const { QueueUrl } = await client.send(new GetQueueUrlCommand({ QueueName: `${topic}.fifo` }))
        const ids = { MessageGroupId: 'foreign', MessageDeduplicationId: 'foreign' }
        await client.send(new SendMessageCommand({ QueueUrl, MessageBody, ...ids }))
      },
      breakages: { paused },
    }
  },
}
