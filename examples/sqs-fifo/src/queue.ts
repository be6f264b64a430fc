// Creates the queue unless it exists. In production your infrastructure code does this.
import { CreateQueueCommand, SQSClient } from '@aws-sdk/client-sqs'
import { setting } from './settings.ts'

export const config = { endpoint: setting('SQS_ENDPOINT'), region: setting('AWS_REGION') }
export const queue = 'orders.fifo'

// No RedrivePolicy: when a message moves to a dead-letter queue, later events of its key overtake it.
const Attributes = {
  FifoQueue: 'true',
  // The limit on throughput then applies to each key.
  DeduplicationScope: 'messageGroup',
  FifoThroughputLimit: 'perMessageGroupId',
  // Longer than a consumer can be down: the maximum of SQS.
  MessageRetentionPeriod: String(14 * 24 * 3600),
}
const client = new SQSClient(config)
await client.send(new CreateQueueCommand({ QueueName: queue, Attributes }))
client.destroy()
