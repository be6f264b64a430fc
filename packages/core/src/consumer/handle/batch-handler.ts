import { OutboxError } from '../../contract/errors.ts'
import type { OutboxEvent } from '../../contract/event.ts'

/** This is a registered symbol, because handlers may come from a package with its own copy of this library. */
const batchHandler = Symbol.for('inorder.batch-handler')

/**
 * The result of `inBatches`, which fits wherever a consumer takes a handler.
 *
 * Inside the options of `createConsumer`, the compiler sees two possible types of event: one with a registry, and one without.
 * For a plain function it would infer their intersection, which no event has. For a method it infers their union.
 */
export type BatchingHandler<Context, Event> = { handle(event: Event, context: Context): unknown }['handle']

/** An event in a batch. Of the two possible types, this picks the decoded event if the consumer has a registry. */
export type BatchEvent<Event> = [Extract<Event, { name: string }>] extends [never]
  ? Event
  : Extract<Event, { name: string }>

/**
 * Makes a consumer's handler that gets all events of one transaction in a single call, so that it can write them with one
 * statement. The list is never empty, and the events of each key are in order. The consumer's options `eventsPerTransaction` and
 * `keysPerTransaction` set how long the list can be: at most their product.
 *
 * If the call fails, its transaction rolls back, and each event is tried again in a list of its own. Only an event that then fails
 * alone spends an attempt.
 *
 * @throws OutboxError OPTIONS_INVALID if `handle` is not a function, or if there is a second argument.
 */
export function inBatches<Context, Event = OutboxEvent>(
  handle: (events: readonly BatchEvent<Event>[], context: Context) => unknown,
): BatchingHandler<Context, Event> {
  if (typeof handle !== 'function')
    throw new OutboxError('OPTIONS_INVALID', `inBatches needs a function, but got ${typeof handle}.`)
  if (arguments.length > 1)
    throw new OutboxError(
      'OPTIONS_INVALID',
      'inBatches takes no options. To set the size of a batch, give the consumer eventsPerTransaction and keysPerTransaction.',
    )
  return Object.assign((event: Event, context: Context) => handle([event as BatchEvent<Event>], context), {
    [batchHandler]: handle,
  })
}

/**
 * Returns the function that was given to `inBatches`, or undefined for an ordinary handler. Code that wraps handlers needs it,
 * because a consumer calls a plain wrapper once for each event.
 */
export function batchHandlerOf<Context, Event>(
  handler: ((event: Event, context: Context) => unknown) | undefined,
): ((events: readonly Event[], context: Context) => unknown) | undefined {
  return handler !== undefined && batchHandler in handler ? (handler[batchHandler] as never) : undefined
}
