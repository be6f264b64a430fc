import { snsFifoPublisher } from '@inorder/relay-sqs-fifo/sns'

export const publisher = snsFifoPublisher({
  config: { region: 'eu-central-1' },
  topic: 'arn:aws:sns:eu-central-1:123456789012:orders.fifo',
})
