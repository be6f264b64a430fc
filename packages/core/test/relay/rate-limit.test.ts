import { describe, expect, it } from 'vitest'
import { outboxFixture } from '../support/outbox-fixture.ts'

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
