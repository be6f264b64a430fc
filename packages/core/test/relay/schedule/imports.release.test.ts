import { expect, it, onTestFinished } from 'vitest'
import { consumerFixture, message } from '../../support/consumer-fixture.ts'
import { insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'

/** Stands in for a slow broker or a slow service. It answers calls in their order, and counts those that pass each live event. */
function slowAnswers(perSecond: number) {
  const calls: (() => void)[] = []
  const timer = setInterval(() => calls.splice(0, perSecond / 20).forEach((answer) => answer()), 50)
  onTestFinished(() => clearInterval(timer))
  const answeredAt = new Map<string | null, number>()
  return {
    async answer({ key }: { readonly key: string | null }): Promise<undefined> {
      await new Promise<void>((resolve) => calls.push(resolve))
      answeredAt.set(key, answeredAt.size)
    },
    /** Writes a live event once `moment` events are answered, and expects it before `most` more. */
    async expectLive(moment: number, most: number, write: (key: string) => Promise<unknown>): Promise<void> {
      const [key, patient] = [`live at ${moment}.`, { timeout: 100_000 }]
      await expect.poll(() => answeredAt.size, patient).toBeGreaterThanOrEqual(moment)
      await write(key)
      const before = answeredAt.size
      await expect.poll(() => answeredAt.has(key) || answeredAt.size > before + most, patient).toBe(true)
      expect.soft((answeredAt.get(key) ?? Infinity) - before, key).toBeLessThanOrEqual(most)
    },
  }
}

it.each([
  [20_000, 300],
  [20_000, 1000],
  // A relay keeps only 50,000 keys in memory.
  [70_000, 500],
])(
  'a live event waits for at most 4,000 of %i imported events if the broker takes %i a second',
  async (size, perSecond) => {
    const broker = slowAnswers(perSecond)
    await using fixture = await outboxFixture((event) => broker.answer(event))
    const relay = await fixture.polling({ publishTimeoutMs: 100_000, sweepIntervalMs: 1000 })
    await insertEvents(fixture.pool, size, { key: 'n' })
    const write = (key: string) => fixture.enqueue({ key, payload: key })
    await Promise.all([0, 500, 2000, 4000, 7000].map((moment) => broker.expectLive(moment, 4000, write)))
    await relay.stop({ graceMs: 0 })
  },
)

it.each([100, 200])(
  'a live event waits for at most 1,000 of 10,000 imported events if handlers take %i a second',
  async (perSecond) => {
    const service = slowAnswers(perSecond)
    await using fixture = await consumerFixture()
    const replica = await fixture.started({ handlers: { orders: (event) => service.answer(event) } })
    for (let batch = 0; batch < 20; batch++)
      await replica.store(Array.from({ length: 500 }, (_, n) => message(`imported ${500 * batch + n}.`)))
    const write = (key: string) => replica.store([message(key)])
    await Promise.all([0, 500, 1000, 2000].map((moment) => service.expectLive(moment, 1000, write)))
  },
)
