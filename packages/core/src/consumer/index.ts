// The entry point `@inorder/core/consumer`: each event takes effect once in your database, in the order of its key.
export { permanent, retryAt, retryIn, transient } from '../handlers/handler-answer.ts'
export { type Consumer, type ConsumerCounts, type ConsumerHealth, createConsumer } from './consumer.ts'
export type {
  ConsumerContext,
  ConsumerHandler,
  ConsumerHandlers,
  ConsumerOptions,
  HandlerCall,
  HandlersFor,
  TraceHandler,
} from './consumer-options.ts'
export type { DecodedMessage, Decoder, ForeignMessage } from './decode/decoder.ts'
export { unreadableTopic } from './received-event.ts'
export type { ReceiverHealth } from './receiving.ts'
export { consumerChannel, type ConsumerMessage, type ConsumerSignal, type ReceiverSignal } from './signals.ts'
