import { sqsFifoPublisher, sqsFifoReceiver } from '@inorder/relay-sqs-fifo'

const config = { region: 'eu-central-1' }

export const publisher = sqsFifoPublisher({ config, queue: 'orders.fifo' })
export const receiver = sqsFifoReceiver({ config, queue: 'orders.fifo' })

export const binaryPublisher = sqsFifoPublisher({ config, queue: 'scans.fifo', binary: 'base64' })
