import { describe, expect, it } from 'vitest'
import { permanent, transient } from '../../../src/entries/consumer.ts'
import { type ConsumerFixture, consumerFixture, effect, message } from '../../support/consumer-fixture.ts'
import { gate } from '../../support/gate.ts'

const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)
const statuses = ({ signals }: ConsumerFixture): string[] =>
  signals.flatMap((signal) => (signal.kind === 'receiver' ? [signal.status] : []))

describe('maxBacklog', () => {
  it.each([
    { types: 1, concurrency: 2 },
    { types: 2, concurrency: 10 },
  ])('makes the receiver wait while keys wait for handlers: %j', async ({ types, concurrency }) => {
    await using fixture = await consumerFixture()
    const release = gate()
    const consumer = await fixture.started({
      handlers: { orders: () => release.opened, 1: () => release.opened },
      maxBacklog: 20,
      concurrency,
      handlerTimeoutMs: 60_000,
    })
    await consumer.store(range(20).map((n) => message(String(n), { key: String(n), type: String(n % types) })))
    await expect.poll(() => consumer.health().eventsInFlight).toBeGreaterThanOrEqual(concurrency)
    const stored = consumer.store([message('z1')])
    await fixture.when(() => statuses(fixture).includes('full'))
    expect(await fixture.rows()).not.toHaveProperty('z1')
    release.open()
    await stored
    expect(await consumer.drain()).toMatchObject({ handled: 21 })
  })

  it.each([
    { why: 'held', keys: 1 },
    { why: 'retrying', keys: 1 },
    { why: 'retrying without attempts', keys: 1 },
    { why: 'paused', keys: 1 },
    { why: 'without a handler', keys: 1 },
    { why: 'without a handler', keys: 2500 },
  ])('does not count $keys keys that are $why, while the handlers are busy', async ({ why, keys }) => {
    await using fixture = await consumerFixture()
    const release = gate()
    const consumer = await fixture.started({
      handlers: {
        held: () => permanent('no'),
        retrying: () => new Error('no'),
        'retrying without attempts': () => transient('no'),
        paused: effect,
        email: () => release.opened,
      },
      maxBacklog: 1000,
      concurrency: 2,
      handlerTimeoutMs: 60_000,
      backoffMinMs: 60_000,
      leaseMs: 3000,
    })
    const operator = consumer.operator({ actor: 'jane' })
    if (why === 'paused') await operator.pause({ topic: 'orders', key: '0' }, { reason: 'an audit' })
    await consumer.store(range(2500).map((n) => message('a1', { key: String(n % keys), type: why })))
    if (why !== 'without a handler')
      await expect.poll(async () => JSON.stringify(await operator.blockedKeys())).toContain('"orders"')
    await consumer.store(range(10).map((n) => message('e1', { key: `e${String(n)}`, type: 'email' })))
    await expect.poll(() => consumer.health().eventsInFlight).toBeGreaterThanOrEqual(2)
    const full = fixture.when(() => statuses(fixture).includes('full'))
    await Promise.race([consumer.store([message('z1', { type: 'email' })]), full])
    release.open()
    expect(statuses(fixture)).not.toContain('full')
  })

  it('counts ready events beside blocked events, also with more keys than one count looks at', async () => {
    await using fixture = await consumerFixture()
    const release = gate()
    const handlers = { email: () => release.opened }
    const consumer = await fixture.started({ handlers, maxBacklog: 2000, concurrency: 2, handlerTimeoutMs: 60_000 })
    await consumer.store(range(6000).map((n) => message('a1', { key: String(n), type: n % 2 ? 'email' : 'unknown' })))
    await expect.poll(() => consumer.health().eventsInFlight).toBeGreaterThanOrEqual(2)
    const full = fixture.when(() => statuses(fixture).includes('full'))
    await Promise.race([consumer.store([message('z1', { type: 'email' })]), full])
    release.open()
    expect(statuses(fixture)).toContain('full')
  })

  it('counts the events of a few ready keys that only the last sample of the keys has', async () => {
    await using fixture = await consumerFixture()
    const release = gate()
    const { rows } = await fixture.pool.query<{ key: string }>(`select 'hot' || n "key" from generate_series(1, 1000) n
      order by hashtextextended('orders' || chr(31) || 'hot' || n, 0) desc limit 4`)
    const handlers = { email: () => release.opened }
    const consumer = await fixture.started({ handlers, maxBacklog: 2000, concurrency: 2, handlerTimeoutMs: 60_000 })
    await consumer.store([
      ...range(1900).map((n) => message('a1', { key: String(n), type: 'unknown' })),
      ...range(600).flatMap(() => rows.map(({ key }) => message('a1', { key, type: 'email' }))),
    ])
    // Each count needs a new message, and the second count reaches the last keys.
    const isFull = (): boolean => {
      consumer.store([message('z1', { type: 'unknown' })]).catch(() => undefined)
      return statuses(fixture).includes('full')
    }
    await expect.poll(isFull, { timeout: 10_000 }).toBe(true)
    release.open()
  })

  it('stops no other handler for the backlog of a handler with a rate limit', async () => {
    await using fixture = await consumerFixture()
    const handlers = { newsletter: () => undefined, orders: effect }
    const consumer = await fixture.started({ handlers, maxBacklog: 5, maxPerSecond: { newsletter: 0.1 } })
    await consumer.store(range(20).map((n) => message(String(n), { key: String(n), type: 'newsletter' })))
    await expect.poll(() => consumer.health().waitingKeys.destination).toBeGreaterThan(5)
    consumer.store([message('b1')]).catch(() => undefined)
    await expect.poll(() => fixture.effects()).toEqual(['b1'])
    expect(statuses(fixture)).not.toContain('full')
  })

  it.each<[string, () => unknown]>([
    ['held', () => permanent('no')],
    ['retrying', () => new Error('no')],
    ['retrying without attempts', () => transient('no')],
    ['slow', () => new Promise(() => undefined)],
    ['paused', () => undefined],
  ])('stops no other key for one that is %s', async (state, answer) => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started({
      handlers: { orders: (event, context) => (event.key === 'a' ? answer() : effect(event, context)) },
      maxBacklog: 5,
      handlerTimeoutMs: 60_000,
    })
    if (state === 'paused')
      await consumer.operator({ actor: 'jane' }).pause({ topic: 'orders', key: 'a' }, { reason: 'an audit' })
    for (const round of range(3)) {
      await consumer.store([
        ...range(20).map((n) => message(`a${String(round * 100 + n)}`)),
        message(`b${String(round)}`),
      ])
      await fixture.when(() => consumer.counts().handled === round)
    }
    expect(await fixture.effects()).toEqual(['b1', 'b2', 'b3'])
  })
})
