import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { fromPg } from '../../src/clients/from-pg.ts'
import { createConsumer } from '../../src/consumer/consumer.ts'
import type { TraceHandler } from '../../src/consumer/consumer-options.ts'
import { defineEvents } from '../../src/contract/event-registry.ts'
import { permanent } from '../../src/handlers/handler-answer.ts'
import { consumerFixture, effect, handReceiver, message, thenForA1 } from '../support/consumer-fixture.ts'
import { gate } from '../support/gate.ts'

describe('handlers', () => {
  it.each([
    [{}, 40, 10],
    [{}, 10, 4],
    [{ concurrency: 20 }, 40, 20],
    [{ eventsPerTransaction: 5 }, 40, 10],
    [{ handlers: {} }, 40, 10],
  ])('with the options %j and a pool of %i run %i at a time', async (options, maxSessions, expected) => {
    await using fixture = await consumerFixture()
    const release = gate()
    let running = 0
    const wait = (): unknown => ((running += 1), release.opened)
    const consumer = await fixture.started({
      client: { ...fromPg(fixture.pool), maxSessions },
      handlers: { orders: wait },
      otherwise: wait,
      handlerTimeoutMs: 60_000,
      ...options,
    })
    await consumer.store(
      Array.from({ length: 150 }, (_, n) => message(String(n), { key: String(n % 30), type: String(n % 30) })),
    )
    await expect.poll(() => running).toBe(expected)
    expect(consumer.health().lanesInFlight).toBe(expected)
    release.open()
  })

  it.each([
    [{}, [3, 3], false],
    [{ concurrency: 5 }, [2, 5], false],
    [{ concurrency: 10 }, [1, 10], true],
  ])('next to a consumer with %j on a pool of 16 run %j at a time, and warn: %s', async (other, expected, warns) => {
    await using fixture = await consumerFixture()
    const release = gate()
    const client = { ...fromPg(fixture.pool), maxSessions: 16 }
    const options = { client, handlers: { orders: () => release.opened }, handlerTimeoutMs: 60_000 }
    const consumers = [fixture.replica(options), fixture.replica({ ...options, ...other, name: 'mail' })]
    for (const consumer of consumers) await consumer.migrate()
    for (const consumer of consumers) await consumer.start()
    for (const { store } of consumers)
      await store(Array.from({ length: 30 }, (_, n) => message('a', { key: String(n) })))
    try {
      await expect.poll(() => consumers.map((consumer) => consumer.health().lanesInFlight)).toEqual(expected)
    } finally {
      release.open()
    }
    expect(fixture.signals.some((signal) => signal.kind === 'notice' && signal.what.includes('pool'))).toBe(warns)
  })

  it('that are missing skip their events with one notice, and a replay runs the one that was added', async () => {
    await using fixture = await consumerFixture()
    const before = await fixture.started({ handlers: { placed: effect } })
    await before.store(['paid', 'placed', 'paid'].map((type, n) => message(`a${String(n)}`, { type })))
    expect(await before.drain()).toMatchObject({ handled: 1, skipped: 2 })
    expect(fixture.signals.filter(({ kind }) => kind === 'notice')).toMatchObject([
      { what: /skips events of type paid/ },
    ])
    await before.stop()
    const after = await fixture.started({ handlers: { placed: effect }, otherwise: effect })
    await after.operator({ actor: 'jane' }).replay({ type: 'paid' })
    await after.drain()
    expect(await fixture.effects()).toEqual(['a1', 'a0', 'a2'])
  })

  it('receive typed payloads from a registry, and a payload that its schema refuses is held', async () => {
    await using fixture = await consumerFixture()
    const events = defineEvents({
      placed: { topic: 'orders', schema: z.object({ total: z.number() }), key: () => 'a' },
      paid: { topic: 'orders', schema: z.null(), key: () => 'a' },
    })
    const receiver = handReceiver()
    await using consumer = createConsumer({
      name: 'billing',
      client: fromPg(fixture.pool),
      db: fixture.pool,
      receiver,
      events,
      handlers: {
        placed: ({ payload }, { tx }) =>
          tx.query('insert into effects (label) values ($1)', [payload.total.toFixed(2)]),
      },
    })
    await consumer.start()
    const json = { type: 'placed', key: 'a', contentType: 'application/json' }
    await receiver.store([
      message('null', { ...json, type: 'paid' }),
      message('{"total":3}', json),
      message('{}', json),
    ])
    expect(await consumer.drain()).toMatchObject({ skipped: 1, handled: 1, failed: 1 })
    expect(await fixture.effects()).toEqual(['3.00'])
    expect((await fixture.rows())['{}']).toMatchObject({ status: 'held', error: /total/ })
  })

  it.each<[string, TraceHandler]>([
    ['swallows their errors', (_, run) => run().catch(() => undefined)],
    ['does not call them', () => undefined],
    ['calls them twice', (_, run) => Promise.allSettled([run(), run()])],
    ['calls them late', (_, run) => Promise.resolve().then(run)],
  ])('have the same outcomes with a traceHandler that %s', async (_, traceHandler) => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started({ handlers: { orders: thenForA1(() => permanent('no')) }, traceHandler })
    await consumer.store([message('a1'), message('b1')])
    expect(await consumer.drain()).toMatchObject({ handled: 1, failed: 1, failedAttempts: 1 })
    expect(await fixture.effects()).toEqual(['b1'])
  })
})
