import { expect, it } from 'vitest'
import { usualLimits } from '../../../src/relay/limits.ts'
import { SweepPlan } from '../../../src/relay/read/sweep-plan.ts'

it.each([
  { keys: 1000, due: 0, found: 0, slots: 256, waitMs: 1000 },
  { keys: 20_000, due: 0, found: 6000, slots: 256, waitMs: 1000 },
  { keys: 20_000, due: 0, found: 0, slots: 25, waitMs: 10_000 },
  { keys: 0, due: 20_000, found: 0, slots: 256, waitMs: 1000 },
  { keys: 200_000, due: 0, found: 200_000, slots: 25, waitMs: 1000 },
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

it('the sweep after a backlog covers few slots, because a snapshot may pin all its rows', () => {
  const plan = new SweepPlan(1000, usualLimits)
  plan.swept({ passed: { keys: 0, due: 0 }, nextDueMs: null }, 256, 0, 0)
  plan.polled(1_000_000, null, 0)
  expect(plan.slots).toBe(6)
})

it('polls look back to the oldest due event that is known, and leave older times to a look that comes when it is paid for', () => {
  const plan = new SweepPlan(1000, usualLimits)
  expect([plan.dueWithinMs(0), plan.looksBack(0)]).toEqual([2000, true])
  plan.lookedBack({ passed: { keys: 0, due: 20_000 }, nextDueMs: -50_000 }, 0, 0)
  expect(plan.dueWithinMs(1000)).toBe(53_000)
  plan.polled(0, 10_000, 1000)
  expect([plan.dueWithinMs(1000), plan.looksBack(9999), plan.looksBack(10_000)]).toEqual([2000, false, true])
})

it.each([
  ['passes few dead rows', { passed: { keys: 0, due: 100 }, nextDueMs: null }],
  ['fails', undefined],
])('polls look back without a limit after a look that %s, until a sweep passes many', (_, answer) => {
  const plan = new SweepPlan(1000, usualLimits)
  plan.lookedBack(answer, 0, 0)
  expect([plan.dueWithinMs(0), plan.looksBack(1e9)]).toEqual([undefined, false])
  plan.swept({ passed: { keys: 0, due: 101 }, nextDueMs: null }, 256, 0, 0)
  expect(plan.dueWithinMs(0)).toBe(2000)
})
