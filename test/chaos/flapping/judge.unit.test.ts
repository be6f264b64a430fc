import { expect, it } from 'vitest'
import type { Deliveries, Delivery } from '../slow/judge.ts'
import { judgeRecovery } from './judge.ts'

const second = (count: number): bigint => BigInt(count * 1_000_000)
const ids = Array.from({ length: 100 }, (_, index) => `event-${index}`)

/** The last `late` events arrive this many seconds after the trouble, or never. */
function delivered(late = 0, after?: number): Delivery[] {
  const early = ids.slice(late).map((eventId) => ({ eventId, at: second(5) }))
  return [
    ...early,
    ...ids.slice(0, after === undefined ? 0 : late).map((eventId) => ({ eventId, at: second(10 + (after ?? 0)) })),
  ]
}

function run(byRelays: Delivery[], byPlainLoop = delivered()): Deliveries {
  const bookings = [{ eventIds: ids, committedAt: second(1) }] as unknown as Deliveries['bookings']
  return { from: 0n, until: second(10), bookings, byRelays, byPlainLoop }
}

it('a backlog that is gone 15 seconds after the backlog of the plain code passes', () => {
  expect(judgeRecovery(run(delivered(20, 17), delivered(1, 2)))).toMatchObject({
    backlogMs: { inorder: 17_000, plain: 2000 },
    broken: [],
  })
})

it.each([
  ['too little is delivered during the trouble', run(delivered(31, 1)), /^Inorder delivered 69 events/],
  ['the backlog stays for too long', run(delivered(1, 16)), /gone after 16000 ms/],
  ['an event is never delivered', run(delivered(1)), /^Inorder never delivered/],
  ['the plain code never recovers', run(delivered(), delivered(1)), /^the plain code never delivered/],
])('a case fails if %s', (_, evidence, finding) => {
  expect(judgeRecovery(evidence).broken).toEqual([expect.stringMatching(finding)])
})
