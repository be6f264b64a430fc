import { expect, it } from 'vitest'
import { toBacklog } from '../../../src/operate/inspect/backlog.ts'
import type { BacklogFacts, OutboxVitals } from '../../../src/operate/inspect/backlog.sql.ts'

const vitals: OutboxVitals = {
  held: { rows: 1, lanes: 1, estimate: 999 },
  retried: { rows: 1, lanes: 1, estimate: 999 },
  heldLanes: 1,
  oldestStopSeconds: null,
  inFlight: 2,
  relaysAlive: 1,
  oldestTransactionSeconds: 7,
}
const few: BacklogFacts & { overdueSeconds: number } = {
  line: { rows: 10, stopped: 4, moving: 4, estimate: 999 },
  later: { rows: 3, scheduled: 2, estimate: 999 },
  ended: { rows: 2, failed: 1, estimate: 999 },
  oldestPendingSeconds: 5,
  oldestUnpausedSeconds: 5,
  overdueSeconds: 40,
}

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
  const line = { rows: 2000, stopped: 500, moving: 1500, estimate: 1_000_002 }
  const { ready = 0, blocked = 0 } = toBacklog({ ...vitals, inFlight: 0 }, { ...few, line }).events
  expect(ready + blocked).toBe(1_000_000)
  expect(blocked / ready).toBeCloseTo(1 / 3, 2)
})

it('above the limit, retrying and held events are a share of all waiting or failed events', () => {
  const [later, ended] = [
    { rows: 2000, scheduled: 2000, estimate: 50_000 },
    { rows: 2000, failed: 2000, estimate: 70_000 },
  ]
  const many = { rows: 2000, lanes: 1000, estimate: 10_000 }
  const backlog = toBacklog({ ...vitals, held: many, retried: many }, { ...few, later, ended })
  expect(backlog.events).toMatchObject({ scheduled: 40_000, retrying: 10_000, failed: 60_000, held: 10_000 })
  expect(backlog.blockedLanes).toBe(5000 + 5000 + 1)
})

it('an estimate older than the count does not lower it', () => {
  const [later, ended] = [
    { rows: 2000, scheduled: 1500, estimate: -1 },
    { rows: 2000, failed: 1999, estimate: 0 },
  ]
  expect(toBacklog(vitals, { ...few, later, ended }).events).toMatchObject({ scheduled: 1999, failed: 1999 })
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
