import { randomUUID } from 'node:crypto'
import { type Enqueued, type EventInput, OutboxError } from '@inorder/core'
import { currentTransaction } from './current-transaction.ts'
import { checkTestOptions } from './options.ts'
import { type InorderOutbox, type InputOf, outboxToken, tokenKey } from './outbox.ts'

/** What `testOutbox` returns. */
export type TestOutbox<Tx = unknown, Events = never> = InorderOutbox<Tx, Events> & {
  /** The events of the transactions that committed, as `enqueue` received them. */
  readonly events: readonly InputOf<Events>[]
}

/**
 * An `InorderOutbox` for unit tests, without a database. It has the same rules for transactions, and records the events
 * that commit. It does not validate, deduplicate or publish them. `tx` is your mock of the transaction, and `name` is
 * that of the outbox.
 */
export function testOutbox<Tx = unknown, Events = never>(
  options: { readonly tx?: Tx; readonly name?: string } = {},
): TestOutbox<Tx, Events> {
  checkTestOptions(options)
  const events: EventInput[] = []
  const current = currentTransaction<EventInput[]>(async (work) => {
    const written: EventInput[] = []
    const result = await work(written)
    events.push(...written)
    return result
  })
  let lastId = 0

  function record(event: EventInput): Enqueued {
    current.get().push(event)
    return { id: String(++lastId), eventId: event.eventId ?? randomUUID(), duplicate: false }
  }

  return {
    [tokenKey]: outboxToken(options.name),
    events,
    relay: undefined,
    get tx() {
      current.get()
      return options.tx
    },
    get core(): never {
      throw new OutboxError('OPTIONS_INVALID', 'testOutbox has no core. Test this code with a database.')
    },
    enqueue: (input: EventInput | EventInput[]) =>
      new Promise((resolve) => resolve(Array.isArray(input) ? input.map(record) : record(input))),
    transaction: (work: (tx: unknown) => Promise<unknown>) => current.run(() => work(options.tx)),
  } as unknown as TestOutbox<Tx, Events>
}
