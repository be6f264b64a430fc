// The entry point `@inorder/core/handlers`: a publisher that runs handlers in this process.
export { permanent, retryAt, retryIn, transient } from '../consumer/handle/handler-answer.ts'
export {
  type Handler,
  type HandlerContext,
  handlerPublisher,
  type HandlerPublisherOptions,
  type Handlers,
  type HandlersOf,
} from '../consumer/handle/handler-publisher.ts'
