import { describe, expect, it } from 'vitest'
import type { OutboxEvent } from '../../../src/index.ts'
import { insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'

describe('maxPerSecond', () => {
  it('holds over all relays of a group, keeps each key in order, and leaves other destinations alone', async () => {
    await using fixture = await outboxFixture()
    const options = { maxPerSecond: { bills: 40 }, leaseMs: 1000 }
    await using first = fixture.relay(options)
    await using second = fixture.relay(options)
    await first.start()
    await second.start()
    await fixture.when(() => first.health().slots === 128 && second.health().slots === 128)
    const began = performance.now()
    const numbers = Array.from({ length: 80 }, (_, number) => number)
    await fixture.enqueue(
      ...numbers.map((number) => ({ topic: 'bills', key: `k${number % 20}`, payload: String(number) })),
      ...numbers.map((number) => ({ topic: 'orders', key: `k${number % 20}`, payload: `order ${number}` })),
    )
    await fixture.deliveries(160)
    const bills = fixture.events.filter(({ topic }) => topic === 'bills')
    // 40 a second, and two bursts of a tenth of a second.
    expect(performance.now() - began).toBeGreaterThan(((80 - 4) / 40) * 1000 - 1)
    const others = fixture.events.slice(0, 120).filter(({ topic }) => topic === 'orders')
    expect(others).toHaveLength(80)
    for (const key of new Set(bills.map((event) => event.key))) {
      const ids = bills.filter((event) => event.key === key).map(({ id }) => Number(id))
      expect(ids).toEqual(ids.toSorted((a, b) => a - b))
    }
  })

  it.each<[string, string, (event: OutboxEvent) => string]>([
    ['a topic over its shards', 'bills', ({ topic, key }) => `${topic}:${String(key).slice(-1)}`],
    ['a topic that shares its destination', 'bills', () => 'everything'],
    ['a destination with another name than its topic', 'events/bills', ({ topic }) => `events/${topic}`],
  ])('limits %s, and no other topic', async (_, name, destination) => {
    await using fixture = await outboxFixture(undefined, { publisher: { destination } })
    // More bills than the queues hold, so that most of their keys wait without events.
    for (const topic of ['bills', 'orders']) await insertEvents(fixture.pool, 60, { topic: `'${topic}'`, key: 'n' })
    await using relay = await fixture.limited(
      { queue: 10, patienceMs: 10 },
      { maxPerSecond: { [name]: 0.01 }, leaseMs: 1500 },
    )
    await fixture.deliveries(61)
    await expect
      .poll(async () => (await fixture.operator.why({ id: '60' })).sentence)
      .toContain(`at most 0.01 events a second to ${name} (maxPerSecond)`)
    expect(fixture.events.filter(({ topic }) => topic === 'bills')).toHaveLength(1)
    expect(fixture.events).toHaveLength(61)
    expect(relay.health().unavailable).toEqual([])
    expect(fixture.signals.filter(({ kind }) => kind === 'notice')).toEqual([])
  })

  it('reports a name that matches nothing once, and in its state until an event has that name', async () => {
    await using fixture = await outboxFixture()
    const notices = async (): Promise<unknown> => (await fixture.operator.relays())[0]?.state.notices
    await fixture.enqueue({ payload: '1' })
    await using relay = fixture.relay({ maxPerSecond: { orders: 100, bills: 100 }, leaseMs: 1500 })
    await relay.start()
    const what = expect.stringMatching(/^maxPerSecond names "bills", but .* topic "orders"/) as string
    await expect.poll(notices).toMatchObject([{ what }])
    await fixture.enqueue({ topic: 'bills', payload: '2' })
    await expect.poll(notices).toEqual([])
    expect(fixture.signals.filter(({ kind }) => kind === 'notice')).toMatchObject([{ what }])
  })

  it('is named by why while an event waits for it', async () => {
    await using fixture = await outboxFixture()
    await using relay = fixture.relay({ maxPerSecond: 0.01, leaseMs: 3000 })
    await relay.start()
    await fixture.enqueue({ key: 'a', payload: '1' }, { key: 'b', payload: '2' })
    await fixture.signal(({ kind }) => kind === 'settled')
    const [pending] = (await fixture.operator.events({ status: 'pending' })).rows
    await expect
      .poll(async () => (await fixture.operator.why({ id: pending?.id ?? '' })).sentence)
      .toContain('Relays publish at most 0.01 events a second to orders (maxPerSecond)')
  })
})
