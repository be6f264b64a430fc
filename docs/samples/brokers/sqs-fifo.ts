import { sqsFifoPublisher, sqsFifoReceiver } from '@inorder/relay-sqs-fifo'
import { snsFifoPublisher } from '@inorder/relay-sqs-fifo/sns'

const config = { region: 'eu-central-1' }
export const publisher = sqsFifoPublisher({ config, queue: 'orders.fifo' })
export const receiver = sqsFifoReceiver({ config, queue: 'orders.fifo' })
// For several consumers, with @aws-sdk/client-sns:
export const fanOut = snsFifoPublisher({ config, topic: 'arn:aws:sns:eu-central-1:123456789012:orders.fifo' })
