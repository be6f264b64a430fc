import { fromPg } from '@inorder/core'
import { inBatches, transient } from '@inorder/core/consumer'
import { handlerPublisher } from '@inorder/core/handlers'
import { type ManyRelays, relayMany } from '@inorder/core/many'
import { expect, it } from 'vitest'
import { consumerFixture, message, type Options } from '../../core/test/support/consumer-fixture.ts'
import { createMetrics } from '../src/prometheus.ts'
import { telemetryFixture } from './telemetry-fixture.ts'
import { valueOf } from './value-of.ts'

/** Returns the counts of each handler that a scrape has. `transactions` and `lags` are the counts of the two histograms. */
function countsIn(text: string, outbox: string): Record<string, object> {
  const handlers = [...text.matchAll(/handler="([^"]*)"/g)].map(([, name = '']) => name)
  function countsOf(handler: string): object {
    const value = (name: string, labels = {}): unknown =>
      valueOf(text, `outbox_handler_${name}`, { outbox, handler, ...labels })
    return {
      ...Object.fromEntries(Object.keys(none).map((outcome) => [outcome, value('events_total', { outcome })])),
      transactions: value('duration_seconds_count'),
      lags: value('lag_seconds_count'),
    }
  }
  return Object.fromEntries([...new Set(handlers)].map((handler) => [handler, countsOf(handler)]))
}

const none = { handled: 0, failed: 0, transient: 0, split: 0 }
const works = (): void => undefined
function failsForB({ key }: { readonly key: string | null }): void {
  if (key === 'b') throw new Error('no such customer')
}
const answers = [transient()]
const shared = { keysPerTransaction: 10, concurrency: 1 }

it.each<[string, Options, Record<string, object>]>([
  [
    'count each handler under its own name',
    { handlers: { a: works, orders: failsForB } },
    {
      a: { ...none, handled: 1, transactions: 1, lags: 1 },
      orders: { ...none, handled: 1, failed: 2, transactions: 3, lags: 1 },
    },
  ],
  [
    'leave out skipped events',
    { handlers: { a: works }, otherwise: null },
    { a: { ...none, handled: 1, transactions: 1, lags: 1 } },
  ],
  [
    'have one label for all types that go to otherwise',
    { handlers: {}, otherwise: works },
    { otherwise: { ...none, handled: 3, transactions: 3, lags: 3 } },
  ],
  [
    'tell a transient failure from a failed attempt',
    { handlers: { a: () => answers.pop() } },
    { a: { ...none, handled: 1, transient: 1, transactions: 2, lags: 1 } },
  ],
  [
    'time a batch once, and count each of its events',
    { ...shared, handlers: { orders: inBatches(works) } },
    { orders: { ...none, handled: 3, transactions: 1, lags: 3 } },
  ],
  [
    'blame only the failing event of a shared transaction',
    { ...shared, handlers: { orders: failsForB } },
    { orders: { ...none, handled: 2, failed: 2, split: 3, transactions: 5, lags: 2 } },
  ],
])('the metrics of handlers %s', async (_, options, expected) => {
  await using fixture = await consumerFixture()
  await using metrics = createMetrics({ schema: 'inbox_billing', outbox: 'billing' })
  const consumer = await fixture.started({ maxAttempts: 2, backoffMinMs: 0, ...options })
  await consumer.store(['a', 'b', 'c'].map((type) => message(`${type}1`, { type })))
  await consumer.drain()
  await expect.poll(async () => countsIn(await metrics.text(), 'billing')).toEqual(expected)
})

it('the handlers of a handlerPublisher have the same metrics, under the name of their outbox in relayMany', async () => {
  await using fixture = await telemetryFixture({ outboxes: () => relays.outboxes() })
  const { outbox, pool } = fixture
  await using relays: ManyRelays = relayMany({
    outboxes: [{ client: fromPg(pool), name: 'acme' }],
    publisher: handlerPublisher({}, { otherwise: failsForB }),
    maxAttempts: 1,
    onSignal: works,
  })
  for (const key of ['a', 'b'])
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: key, key, payload: 1 }))
  await relays.start()
  await expect
    .poll(async () => countsIn(await fixture.metrics(), 'acme'))
    .toEqual({ otherwise: { ...none, handled: 1, failed: 1, transactions: 2, lags: 1 } })
})
