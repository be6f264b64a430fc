import { type EventSchemas, OutboxError } from '@inorder/core'
import {
  type Consumer,
  type ConsumerHandler,
  type ConsumerOptions,
  createConsumer,
  inBatches,
} from '@inorder/core/consumer'
import { batchHandlerOf } from '@inorder/core/internal/kit'
import type { OpenConsumer, OpenOutbox } from './life-cycle.ts'
import { withNestLogger } from './logger.ts'
import type { InorderConsumerOptions } from './options.ts'
import { outboxToken } from './outbox.ts'

/** What the factory of `forConsumer` returns: the options of `createConsumer` without the name. */
export type UnnamedConsumerOptions<Tx, Db, Given extends Tx = Tx, Schemas extends EventSchemas = never> = Omit<
  ConsumerOptions<Tx, Db, Given, Schemas>,
  'name'
>

/** What to inject for a consumer: `@Inject(consumerToken('billing'))`. Its type is `Consumer` of `@inorder/core/consumer`. */
export function consumerToken(name: string): string {
  return `Inorder consumer ${name}`
}

/**
 * A consumer whose handlers share their transaction with outboxes. `all` is complete only when the application starts.
 *
 * @throws OutboxError OPTIONS_INVALID
 */
export function openConsumer(
  { name, outboxes }: InorderConsumerOptions,
  options: UnnamedConsumerOptions<unknown, unknown>,
  all: () => readonly OpenOutbox[],
): { open: OpenConsumer; injectable: Consumer } {
  const given: Partial<ConsumerOptions<unknown, unknown>> = { ...options }
  if ((given.name ?? name) !== name)
    throw refusal(name, `useFactory returns the name ${String(given.name)}. Leave it out.`)
  let joining: readonly OpenOutbox[] | undefined
  const find = (): readonly OpenOutbox[] =>
    (joining ??= joiningOutboxes(name, outboxes, options.db ?? options.client.db, all()))

  /** `createConsumer` refuses what is neither a function nor null. */
  function sharing(handler: ConsumerHandler<unknown> | null): ConsumerHandler<unknown> | null {
    if (typeof handler !== 'function') return handler
    const handleBatch = batchHandlerOf(handler)
    return handleBatch === undefined ? adopting(handler) : inBatches(adopting(handleBatch))
  }

  function adopting<Event>(handler: ConsumerHandler<unknown, Event>): ConsumerHandler<unknown, Event> {
    return (event, context) =>
      find().reduce(
        (work, outbox) => () => outbox.adopt(context.tx, work),
        (): Promise<unknown> => Promise.resolve(handler(event, context)),
      )()
  }

  const { handlers, otherwise } = given
  const injectable = createConsumer({
    ...withNestLogger(options),
    name,
    ...(typeof handlers === 'object'
      ? { handlers: Object.fromEntries(Object.entries({ ...handlers }).map(([type, each]) => [type, sharing(each)])) }
      : {}),
    ...(otherwise === undefined ? {} : { otherwise: sharing(otherwise) }),
  })
  return { open: { consumer: injectable, check: () => void find() }, injectable }
}

/**
 * Another `db` may be another pool of the same database, or another database. A guess would either commit the work of
 * `@Transactional()` apart from its event, or write it to the wrong database.
 */
function joiningOutboxes(
  name: string,
  tokens: InorderConsumerOptions['outboxes'],
  db: unknown,
  all: readonly OpenOutbox[],
): readonly OpenOutbox[] {
  if (tokens !== undefined)
    return tokens.map((token) => {
      const found = all.find((outbox) => outboxToken(outbox.name) === token)
      if (found !== undefined) return found
      const shown = typeof token === 'string' ? token : token.name
      throw refusal(
        name,
        `outboxes has ${shown}, which no forRoot or forRootAsync has made. Add that module, or remove it.`,
      )
    })
  const same = all.filter((outbox) => outbox.db === db)
  if (same.length > 0 || all.length === 0) return same
  throw refusal(
    name,
    'no outbox has the same db, so @Transactional() would commit apart from the handler. If an outbox is in the same database, list it: outboxes: [InorderOutbox]. Otherwise set outboxes: [].',
  )
}

export function refusal(name: string, problem: string): OutboxError {
  return new OutboxError('OPTIONS_INVALID', `InorderModule.forConsumer ${name}: ${problem}`)
}
