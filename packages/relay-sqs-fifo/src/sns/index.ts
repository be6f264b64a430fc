// The entry point `@inorder/relay-sqs-fifo/sns`. Only it needs `@aws-sdk/client-sns`.
export { snsFifoPublisher, type SnsFifoPublisherOptions } from './publisher.ts'
