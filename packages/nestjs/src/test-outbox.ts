import { randomUUID } from 'node:crypto'
import { type Enqueued, type EventInput, OutboxError } from '@inorder/core'
import { currentTransaction } from './current-transaction.ts'
import { checkTestOptions } from './options.ts'
import { type InorderOutbox, type InputOf, outboxToken, tokenKey } from './outbox.ts'

/** What `testOutbox` returns. */
export type TestOutbox<Tx = unknown, Events = never> = InorderOutbox<Tx, Events> & {
  /** The events of the transactions that committed, as `enqueue` received them, without those that were cancelled. */
  readonly events: readonly InputOf<Events>[]
}

/** What one transaction has done so far. */
interface Changes {
  readonly written: EventInput[]
  readonly cancelled: Set<EventInput>
}

/**
 * An `InorderOutbox` for unit tests, without a database. It has the same rules for transactions, and records the events
 * that commit. It does not validate, deduplicate or publish them, so an event with a delay stays scheduled. `tx` is your mock of the transaction, and `name` is
 * that of the outbox.
 */
export function testOutbox<Tx = unknown, Events = never>(
  options: { readonly tx?: Tx; readonly name?: string } = {},
): TestOutbox<Tx, Events> {
  checkTestOptions(options)
  const events: EventInput[] = []
  /** The events with a delay, by their ids. */
  const scheduled = new Map<string, EventInput>()
  const current = currentTransaction<Changes>(async (work) => {
    const changes: Changes = { written: [], cancelled: new Set() }
    const result = await work(changes)
    events.splice(0, Infinity, ...[...events, ...changes.written].filter((event) => !changes.cancelled.has(event)))
    return result
  })
  let lastId = 0

  function record(event: EventInput): Enqueued {
    const { eventId = randomUUID(), delayMs = 0, availableAt } = event
    current.get().written.push(event)
    if (delayMs > 0 || Number(availableAt) > Date.now()) scheduled.set(eventId, event)
    return { id: String(++lastId), eventId, duplicate: false }
  }

  function cancel(eventId: string): boolean {
    const { written, cancelled } = current.get()
    const event = scheduled.get(eventId)
    if (event === undefined || cancelled.has(event) || ![...events, ...written].includes(event)) return false
    cancelled.add(event)
    return true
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
    cancel: (eventId: string) => new Promise((resolve) => resolve(cancel(eventId))),
    transaction: (work: (tx: unknown) => Promise<unknown>) => current.run(() => work(options.tx)),
  } as unknown as TestOutbox<Tx, Events>
}
