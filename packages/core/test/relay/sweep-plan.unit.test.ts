import { expect, it } from 'vitest'
import { usualLimits } from '../../src/relay/limits.ts'
import { SweepPlan } from '../../src/relay/read/sweep-plan.ts'

it.each([
  { keys: 1000, due: 0, found: 0, slots: 256, waitMs: 1000 },
  { keys: 20_000, due: 0, found: 6000, slots: 256, waitMs: 1000 },
  { keys: 20_000, due: 0, found: 0, slots: 25, waitMs: 10_000 },
  { keys: 0, due: 20_000, found: 0, slots: 256, waitMs: 10_000 },
  { keys: 1_000_000, due: 0, found: 0, slots: 1, waitMs: 60_000 },
])(
  'after $keys dead keys, $due dead due times and $found new events, a sweep covers $slots slots in $waitMs ms',
  ({ keys, due, found, slots, waitMs }) => {
    const plan = new SweepPlan(1000, usualLimits)
    plan.polled(found, null, 0)
    plan.swept({ passed: { keys, due }, nextDueMs: null }, 256, 0, 0)
    expect([plan.slots, plan.isDue(waitMs - 1), plan.isDue(waitMs)]).toEqual([slots, false, true])
  },
)

it('polls look back to the oldest due event that is known, and without a limit once sweeps stay away', () => {
  const plan = new SweepPlan(1000, usualLimits)
  plan.swept({ passed: { keys: 0, due: 1000 }, nextDueMs: -50_000 }, 256, 0, 0)
  expect(plan.dueWithinMs(1000)).toBe(53_000)
  plan.polled(0, 10_000, 1000)
  expect([1000, 121_000].map((now) => plan.dueWithinMs(now))).toEqual([2000, undefined])
})
