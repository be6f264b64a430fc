import { expect, it } from 'vitest'
import { insertEvents, type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'

const first = Array.from({ length: 6 }, (_, index) => String(index + 1))
const laterKeys = 8
const copyMs = 200

async function copiesGrowOld(fixture: OutboxFixture): Promise<void> {
  const oldAt = performance.now() + copyMs
  await fixture.signal(() => performance.now() > oldAt)
}

/** Each of these happens during every call, so a key that lost its turn to it would lose it again and again. */
const disturbances: [
  string,
  Parameters<OutboxFixture['limited']>[0],
  (fixture: OutboxFixture, call: number) => Promise<unknown>,
][] = [
  ['their copies grow old', { copyMs }, copiesGrowOld],
  ['an operator acts', {}, ({ operator }, call) => operator.pause({ topic: `other-${call}` }, { reason: 'test' })],
  ['the queues overflow', { queue: 4, patienceMs: 0 }, (fixture) => fixture.polled()],
  ['the queues overflow and their copies grow old', { queue: 8, patienceMs: 0, copyMs }, copiesGrowOld],
]

it.each(
  disturbances.flatMap(([what, ...rest]) => ['during', 'at the end of'].map((when) => [when, what, ...rest] as const)),
)('waiting keys go before those that arrive %s each call, although %s', async (when, _, limits, disturb) => {
  let calls = 0
  await using fixture: OutboxFixture = await outboxFixture(async () => {
    const call = ++calls
    if (call > laterKeys) return undefined
    await disturb(fixture, call)
    if (when !== 'during') await fixture.polled()
    await insertEvents(fixture.pool, 1, { key: `'later-${call}'`, payload: `'later'` })
    if (when === 'during') await fixture.polled()
    return undefined
  })
  await insertEvents(fixture.pool, first.length, { key: 'n' })
  await using _relay = await fixture.limited(limits, { maxInFlight: 1, publishTimeoutMs: 60_000 })
  await fixture.deliveries(first.length + laterKeys)
  expect(fixture.delivered.slice(0, first.length).toSorted()).toEqual(first)
})
