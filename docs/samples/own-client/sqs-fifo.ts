import { SQS } from '@aws-sdk/client-sqs'
import { decodeMessage } from '@inorder/relay-sqs-fifo'
import { apply } from './apply.ts'

// Without a timeout, the client would wait forever on a silent connection.
const sqs = new SQS({ requestHandler: { connectionTimeout: 5000, socketTimeout: 30_000 } })
const { QueueUrl } = await sqs.getQueueUrl({ QueueName: 'orders.fifo' })
const request = { QueueUrl, MaxNumberOfMessages: 10, WaitTimeSeconds: 20, MessageAttributeNames: ['All'] }
for (;;) {
  const { Messages = [] } = await sqs.receiveMessage(request)
  // One answer can have several events of a key, so do not handle its messages in parallel.
  for (const message of Messages) {
    await apply(decodeMessage(message))
    await sqs.deleteMessage({ QueueUrl, ReceiptHandle: message.ReceiptHandle }).catch((error: unknown) => {
      // AWS refuses the deletion after the visibility timeout. The message then comes again, and `apply` drops it.
      if (!String(error).includes('receipt handle has expired')) throw error
    })
  }
}
