import { expect, expectTypeOf, it } from 'vitest'
import { z } from 'zod'
import { type ConsumerHandler, createConsumer, inBatches } from '../../../src/entries/consumer.ts'
import { defineEvents, fromPg } from '../../../src/index.ts'
import { consumerFixture, handReceiver, labelOf, message, type Tx } from '../../support/consumer-fixture.ts'

const labels = ['a1', 'a2', 'a3', 'b1', 'b2']
const sharing = { concurrency: 1, eventsPerTransaction: 10, keysPerTransaction: 10, maxAttempts: 1, backoffMinMs: 1 }

/** Writes the effects of a batch with one statement, and then passes their labels to `after`. */
const writing = (after: (batch: string[]) => unknown): ConsumerHandler<Tx> =>
  inBatches(async (events, { tx }) => {
    await tx.query('insert into effects (label) select unnest($1::text[])', [events.map(labelOf)])
    return after(events.map(labelOf))
  })

it.each(['orders', 'otherwise'])(
  'the batch handler %s gets the events of a transaction in one call, and each event gets a span',
  async (name) => {
    await using fixture = await consumerFixture()
    const [batches, spans]: [string[][], string[]] = [[], []]
    const handler = writing((batch) => batches.push(batch))
    const consumer = await fixture.started({
      ...sharing,
      ...(name === 'orders' ? { handlers: { orders: handler } } : { handlers: {}, otherwise: handler }),
      traceHandler: ({ event }, run) => run().then(() => spans.push(labelOf(event))),
    })
    await consumer.store(labels.map((label) => message(label)))
    await consumer.drain()
    expect([batches, await fixture.effects(), spans.sort()]).toEqual([[labels], labels, labels])
  },
)

it.each<[string, () => unknown]>([
  ['throws', () => Promise.reject(new Error('a bug'))],
  ['returns an error', () => new Error('a bug')],
  ['hangs', () => new Promise(() => undefined)],
])('if a batch handler %s because of one event, only that event spends an attempt', async (_, fail) => {
  await using fixture = await consumerFixture()
  const orders = writing((batch) => batch.includes('a2') && fail())
  const consumer = await fixture.started({ ...sharing, handlers: { orders }, handlerTimeoutMs: 1000 })
  await consumer.store(labels.map((label) => message(label)))
  await fixture.when(() => consumer.counts().failed === 1 && consumer.counts().handled === 3)
  expect((await fixture.effects()).sort()).toEqual(['a1', 'b1', 'b2'])
  expect(await fixture.rows()).toMatchObject({ a2: { status: 'held' }, a3: { status: 'pending', attempts: 0 } })
  expect(consumer.counts().failedAttempts).toBe(1)
})

const [conflict, never] = [new Error('cannot affect a row twice'), new Promise(() => undefined)]

it.each([
  ['it fails only for several events', sharing, conflict, /cannot affect a row twice/],
  ['it is too slow for several events', { ...sharing, handlerTimeoutMs: 1000 }, never, /[lL]ower \w+PerTransaction/],
  ['no option lets events share a transaction', {}, conflict, /Raise eventsPerTransaction/],
])('the log says why a batch handler gets single events, if %s', async (_, options, resultOfSeveral, text) => {
  await using fixture = await consumerFixture()
  const lines: unknown[] = []
  const log = (...parts: unknown[]) => void lines.push(parts)
  const consumer = await fixture.started({
    ...options,
    handlers: { orders: writing((batch) => batch.length > 1 && resultOfSeveral) },
    logger: { info: log, warn: log, error: log },
  })
  await consumer.store(labels.map((label) => message(label)))
  await fixture.when(() => consumer.counts().handled === labels.length)
  expect(JSON.stringify(lines)).toMatch(text)
})

it('inBatches refuses options, and names the options of the consumer', () => {
  // @ts-expect-error: a JavaScript program has no compiler that would refuse the second argument.
  expect(() => inBatches(() => undefined, { size: 50 })).toThrow(/eventsPerTransaction/)
})

it('without a registry, a batch handler gets bytes', async () => {
  await using fixture = await consumerFixture()
  const [receiver, seen] = [handReceiver(), [] as string[]]
  await using consumer = createConsumer({
    name: 'billing',
    client: fromPg(fixture.pool),
    receiver,
    eventsPerTransaction: 2,
    handlers: { orders: inBatches((events) => seen.push(...events.map(labelOf))) },
  })
  await consumer.start()
  await receiver.store([message('a1')])
  await expect.poll(() => seen).toEqual(['a1'])
})

it('a batch handler gets typed payloads, and never an event with an invalid payload', async () => {
  await using fixture = await consumerFixture()
  const [receiver, totals] = [handReceiver(), [] as number[]]
  await using consumer = createConsumer({
    ...sharing,
    name: 'billing',
    client: fromPg(fixture.pool),
    receiver,
    onExhausted: 'skip',
    events: defineEvents({ placed: { topic: 'orders', schema: z.object({ total: z.number() }), key: () => 'a' } }),
    handlers: {
      placed: inBatches((events, { tx }) => {
        expectTypeOf(tx).toEqualTypeOf<Tx>()
        expectTypeOf(events[0]?.payload.total).toEqualTypeOf<number | undefined>()
        totals.push(...events.map(({ payload }) => payload.total))
      }),
    },
  })
  await consumer.start()
  const typed = { key: 'a', type: 'placed', contentType: 'application/json' }
  await receiver.store([1, 'two', 3].map((total) => message(JSON.stringify({ total }), typed)))
  await expect.poll(() => totals).toEqual([1, 3])
})
