import { expect, it } from 'vitest'
import { toBacklog } from '../../../src/operate/inspect/backlog.ts'
import type { OutboxVitals } from '../../../src/operate/inspect/backlog.sql.ts'
import { type CountedState, nothingCounted } from '../../../src/operate/inspect/count-events.sql.ts'

const vitals: OutboxVitals = {
  estimates: { unpublished: 1_000_002, waiting: 50_000, ended: 70_000 },
  heldRows: { rows: 1, estimate: 999 },
  held: { rows: 1, lanes: 1, estimate: 999 },
  retried: { rows: 1, lanes: 1, estimate: 999 },
  uncounted: 0,
  heldLanes: 1,
  oldestStopSeconds: null,
  inFlight: 2,
  relaysAlive: 1,
  oldestTransactionSeconds: 7,
}

function counted(counts: Partial<Record<CountedState, number>>, more = {}): Parameters<typeof toBacklog>[1] {
  const row = { topic: 'orders', ageMs: 5, dueMs: null, example: '1' }
  const rows = Object.entries(counts).map(([state, count]) => ({ ...row, state: state as CountedState, count }))
  return { ...nothingCounted, rows, more: { ...nothingCounted.more, ...more }, overdueSeconds: 40 }
}
const few = counted({ ready: 4, blocked: 4, retrying: 1, scheduled: 2, held: 1, failed: 1 })

it('counts are exact when every event was read, whatever the planner estimates', () => {
  expect(toBacklog(vitals, few)).toMatchObject({
    events: { ready: 2, scheduled: 2, retrying: 1, blocked: 4, in_flight: 2, held: 1, failed: 1 },
    blockedLanes: 3,
    retentionOverdueSeconds: 40,
  })
})

it('never more events are in flight than pending, even when a heartbeat is older than the sample', () => {
  expect(toBacklog({ ...vitals, inFlight: 100 }, few).events).toMatchObject({ ready: 0, in_flight: 4 })
})

it('above the limit, the blocked share is that of the whole index, without events counted elsewhere', () => {
  const line = counted({ blocked: 500, ready: 1500 }, { inLine: true })
  const { ready = 0, blocked = 0 } = toBacklog({ ...vitals, inFlight: 0 }, line).events
  expect(ready + blocked).toBe(1_000_000)
  expect(blocked / ready).toBeCloseTo(1 / 3, 2)
})

it('above the limit, retrying and held events are a share of all waiting or failed events', () => {
  const cut = counted({ scheduled: 2000, failed: 2000 }, { waiting: true, failed: true })
  const many = { rows: 2000, lanes: 1000, estimate: 10_000 }
  const backlog = toBacklog({ ...vitals, heldRows: many, held: many, retried: many }, cut)
  expect(backlog.events).toMatchObject({ scheduled: 40_000, retrying: 10_000, failed: 60_000, held: 10_000 })
  expect(backlog.blockedLanes).toBe(5000 + 5000 + 1)
})

it('an estimate older than the count does not lower it', () => {
  const cut = counted({ scheduled: 1500, failed: 1999 }, { waiting: true, failed: true })
  const estimates = { unpublished: 0, waiting: -1, ended: 0 }
  expect(toBacklog({ ...vitals, estimates }, cut).events).toMatchObject({ scheduled: 1999, failed: 1999 })
})

it('what blocks keys and who holds vacuum back is known even when counting times out', () => {
  expect(toBacklog(vitals, undefined)).toEqual({
    events: { retrying: 1, held: 1 },
    oldestPendingAgeSeconds: undefined,
    blockedLanes: 3,
    oldestBlockedLaneAgeSeconds: 0,
    retentionOverdueSeconds: undefined,
    oldestTransactionAgeSeconds: 7,
    relaysAlive: 1,
  })
})
