import { SNS } from '@aws-sdk/client-sns'
import { SQS } from '@aws-sdk/client-sqs'
import { sqsFifoReceiver } from '@inorder/relay-sqs-fifo'
import { snsFifoPublisher } from '@inorder/relay-sqs-fifo/sns'
import { firstUse, setting } from '../settings.ts'
import { type Broker, type ConsumerName, consumerNames, topic } from './broker.ts'

const queueOf = (name: ConsumerName): string => `${topic}-${name}.fifo`

const queueAttributes = {
  FifoQueue: 'true',
  // Longer than a consumer can be down: the maximum of SQS. By default events are deleted after four days.
  MessageRetentionPeriod: String(14 * 24 * 3600),
  // What one order sends is not limited by the others.
  DeduplicationScope: 'messageGroup',
  FifoThroughputLimit: 'perMessageGroupId',
}

/** A queue gives each message to one consumer. So each has a queue, and a topic of SNS fills both. */
export function sqsBroker(): Broker {
  const region = setting('AWS_REGION')
  const configOf = (endpoint: string) => ({ endpoint: setting(endpoint), region })
  const arnOf = (service: string, name: string): string =>
    `arn:aws:${service}:${region}:${setting('AWS_ACCOUNT_ID')}:${name}`
  const topicArn = (): string => arnOf('sns', `${topic}.fifo`)

  async function subscribe(sqs: SQS, QueueName: string): Promise<void> {
    const { QueueUrl } = await firstUse('SQS_ENDPOINT', sqs.createQueue({ QueueName, Attributes: queueAttributes }))
    const [TopicArn, Endpoint] = [topicArn(), arnOf('sqs', QueueName)]
    // Without this right, SNS accepts events and drops them.
    const right = {
      Effect: 'Allow',
      Principal: { Service: 'sns.amazonaws.com' },
      Action: 'sqs:SendMessage',
      Resource: Endpoint,
      Condition: { ArnEquals: { 'aws:SourceArn': TopicArn } },
    }
    const { Attributes } = await sqs.getQueueAttributes({ QueueUrl, AttributeNames: ['Policy'] })
    const Policy = Attributes?.Policy ?? JSON.stringify({ Version: '2012-10-17', Statement: [right] })
    await sqs.setQueueAttributes({ QueueUrl, Attributes: { Policy } })
    const sns = new SNS({ ...configOf('SNS_ENDPOINT'), maxAttempts: 1 })
    try {
      await firstUse('SNS_ENDPOINT', sns.createTopic({ Name: `${topic}.fifo`, Attributes: { FifoTopic: 'true' } }))
      await firstUse('AWS_ACCOUNT_ID', sns.subscribe({ TopicArn, Protocol: 'sqs', Endpoint }))
    } finally {
      sns.destroy()
    }
  }

  return {
    publisher: () => snsFifoPublisher({ config: configOf('SNS_ENDPOINT'), topic: topicArn() }),
    receiver: (name) => sqsFifoReceiver({ config: configOf('SQS_ENDPOINT'), queue: queueOf(name) }),
    async setUp() {
      const sqs = new SQS({ ...configOf('SQS_ENDPOINT'), maxAttempts: 1 })
      try {
        for (const name of consumerNames) await subscribe(sqs, queueOf(name))
      } finally {
        sqs.destroy()
      }
    },
  }
}
