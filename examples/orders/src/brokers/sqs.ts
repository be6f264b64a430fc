import { CreateQueueCommand, SQSClient } from '@aws-sdk/client-sqs'
import { sqsFifoPublisher, sqsFifoReceiver } from '@inorder/relay-sqs-fifo'
import { firstUse, setting } from '../settings.ts'
import { type Broker, type ConsumerName, consumerNames, topic } from './broker.ts'

const topicOf = (name: ConsumerName): string => `${topic}-${name}`
const queueOf = (name: string): string => `${name}.fifo`

/** A queue gives each message to one consumer, so each has a queue, and each event is written once for each of them. */
export function sqsBroker(): Broker {
  const config = { endpoint: setting('SQS_ENDPOINT'), region: setting('AWS_REGION') }
  return {
    topics: consumerNames.map(topicOf),
    publisher: () => sqsFifoPublisher({ config, queue: (event) => queueOf(event.topic) }),
    receiver: (name) => sqsFifoReceiver({ config, queueUrl: queueOf(topicOf(name)) }),
    async setUp() {
      const client = new SQSClient({ ...config, maxAttempts: 1 })
      const Attributes = {
        FifoQueue: 'true',
        // Longer than a consumer can be down: the maximum of SQS. By default events are deleted after four days.
        MessageRetentionPeriod: String(14 * 24 * 3600),
        // What one order sends is not limited by the others.
        DeduplicationScope: 'messageGroup',
        FifoThroughputLimit: 'perMessageGroupId',
      }
      try {
        for (const name of consumerNames)
          await firstUse(
            'SQS_ENDPOINT',
            client.send(new CreateQueueCommand({ QueueName: queueOf(topicOf(name)), Attributes })),
          )
      } finally {
        client.destroy()
      }
    },
  }
}
