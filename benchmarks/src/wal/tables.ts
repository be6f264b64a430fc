import { EventEmitter, once } from 'node:events'
import { createOutbox, fromPg, type Operator } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { memoryBroker, memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import type pg from 'pg'

export interface NewEvent {
  readonly eventId: string
  readonly topic: string
  readonly key: string
  readonly type: 'order.placed'
  readonly contentType: string
  readonly payload: Buffer
}

/** The events of an outbox with its writer and its relay, or of an inbox with its consumer. */
export interface EventTable extends AsyncDisposable {
  readonly name: string
  readonly operator: Operator
  start(): Promise<unknown>
  /** Resolves when the events have been in the table, and are published or handled. */
  deliver(events: readonly NewEvent[]): Promise<void>
}

/** The WAL of heartbeats depends on how long a run takes, so a long lease keeps it out of the result. */
const leaseMs = 600_000
const actor = { actor: 'benchmark' }
const deadline = (): AbortSignal => AbortSignal.timeout(60_000)

/** Lets the benchmark wait until a relay or a consumer has stored the outcomes of so many more events. */
function createCountdown(): {
  readonly count: (events: number) => void
  readonly until: (events: number) => Promise<unknown>
} {
  const emitter = new EventEmitter()
  let outstanding = 0
  return {
    count(events) {
      outstanding -= events
      if (outstanding === 0) emitter.emit('done')
    },
    until(events) {
      outstanding += events
      return once(emitter, 'done', { signal: deadline() })
    },
  }
}

export async function openOutboxTable(
  pool: pg.Pool,
  eventsOfAStep: number,
  { keepsNoRows }: { readonly keepsNoRows?: true },
): Promise<EventTable> {
  const [outbox, { count, until }] = [createOutbox({ client: fromPg(pool) }), createCountdown()]
  await outbox.migrate()
  // With this limit, the relay stores the outcomes of a step at once, and does not wait a second for more.
  const maxInFlight = Math.ceil(eventsOfAStep / 2)
  const relay = outbox.relay({
    publisher: memoryPublisher(memoryBroker({ recording: 'count' })),
    leaseMs,
    maxInFlight,
    maxInFlightPerDestination: maxInFlight,
    ...(keepsNoRows && { retainPublishedMs: 0 }),
    onSignal: (signal) => count(signal.kind === 'settled' ? signal.published : 0),
  })
  return {
    name: 'outbox.events',
    operator: outbox.operator(actor),
    start: () => relay.start(),
    async deliver(events) {
      await Promise.all([until(events.length), outbox.transaction((tx) => outbox.enqueue(tx, events))])
    },
    [Symbol.asyncDispose]: () => outbox.close(),
  }
}

export async function openInboxTable(pool: pg.Pool): Promise<EventTable> {
  const [broker, { count, until }] = [memoryBroker(), createCountdown()]
  const publisher = memoryPublisher(broker)
  const consumer = createConsumer({
    name: 'billing',
    client: fromPg(pool),
    receiver: memoryReceiver(broker),
    handlers: { 'order.placed': () => undefined },
    leaseMs,
    lowLatency: true,
    onSignal: (signal) => count(signal.kind === 'published' ? signal.acknowledged : 0),
  })
  await consumer.migrate()
  let sent = 0
  return {
    name: 'inbox_billing.events',
    operator: consumer.operator(actor),
    start: () => Promise.all([consumer.start(), publisher.connect(deadline())]),
    // A consumer that keeps up handles each event before the next arrives, which decides on which pages the rows land.
    async deliver(events) {
      for (const event of events) {
        const message = { ...event, id: String(++sent), headers: {}, attempt: 1, requeues: 0, createdAt: new Date() }
        await Promise.all([until(1), publisher.publish([message], deadline())])
      }
    },
    [Symbol.asyncDispose]: () => consumer.stop(),
  }
}
