import { createRandom } from '@inorder/harness'
import { expect, it, vi } from 'vitest'
import { firstLane, slotCount } from '../../../src/postgres/schema/lane.ts'
import { Isolation } from '../../../src/relay/lease/isolation.ts'
import { createSlotTable } from '../../../src/relay/lease/slot-table.ts'
import { usualLimits } from '../../../src/relay/limits.ts'
import type { Batch } from '../../../src/relay/schedule/in-flight.ts'
import type { Key } from '../../../src/relay/schedule/key.ts'
import type { Keys } from '../../../src/relay/schedule/keys.ts'
import { createRateBudget } from '../../../src/relay/schedule/rate-budget.ts'
import { Scheduler, type SchedulerOptions } from '../../../src/relay/schedule/scheduler.ts'
import { eventRow } from '../../support/event-row.ts'
import { keyWith, someKeys } from '../../support/some-keys.ts'

/** It owns all slots, of which slot 200 is isolated. Its destinations are the topics. */
function someScheduler(options: Partial<SchedulerOptions> = {}): Scheduler {
  const slots = createSlotTable({ leaseMs: 1000 })
  const owned = (slot: number) => ({ slot, epoch: '1', crashes: slot === 200 ? 2 : 0, suspicions: {} })
  slots.gain(
    Array.from({ length: slotCount }, (_, slot) => owned(slot)),
    0,
  )
  return new Scheduler({
    maxInFlight: 10,
    maxInFlightBytes: 100,
    maxInFlightPerDestination: 10,
    batchSize: 1,
    batchBytes: 10,
    breakerMinMs: 100,
    breakerMaxMs: 100,
    oneByOne: false,
    limits: usualLimits,
    budget: createRateBudget(undefined),
    slots,
    isolation: new Isolation(slots),
    destinationOf: ({ topic }) => topic,
    emit: () => undefined,
    ...options,
  })
}

const startedLanes = (scheduler: Scheduler, now: number): string[] =>
  scheduler.next(now).batches.map(({ key }) => key.lane)

it('hands out every batch that has room in one list, and none twice', () => {
  const scheduler = someScheduler()
  const lanes = Array.from(
    { length: 12 },
    (_, n) => keyWith(scheduler.keys, [eventRow(String(n + 1))], firstLane(n)).lane,
  )
  expect([startedLanes(scheduler, 0), startedLanes(scheduler, 0)]).toEqual([lanes.slice(0, 10), []])
})

it('a key starts although hundreds before it are blocked', () => {
  const scheduler = someScheduler()
  const lanes = Array.from({ length: 250 }, (_, n) => String(BigInt(firstLane(200)) + BigInt(n)))
  for (const [n, lane] of [...lanes, firstLane(2)].entries()) keyWith(scheduler.keys, [eventRow(String(n + 1))], lane)
  expect([0, 0, 0].flatMap((now) => startedLanes(scheduler, now))).toEqual([lanes[0], firstLane(2)])
})

it.each<[string, 'park' | 'readAgain', (scheduler: Scheduler) => unknown]>([
  ['the queues are full', 'park', ({ keys }) => keys.shed('usual')],
  ['an operator acted', 'readAgain', ({ keys }) => keys.changed([], 1)],
  ['their copies are old', 'readAgain', (scheduler) => scheduler.next(usualLimits.copyMs + 1)],
])('keys that give up their events stay in front of those that have none, if %s', (_, unload, disturb) => {
  const scheduler = someScheduler()
  const { keys } = scheduler
  const all = [1, 2, 3, 4].map((n) => keyWith(keys, [eventRow(String(n))], firstLane(n)))
  for (const key of all.slice(2)) keys[unload](key)
  disturb(scheduler)
  scheduler.next(0)
  expect(keys.due(0)).toEqual(all)
})

// Otherwise some key is always being read, and each event is read twice until the backlog ends.
it.each<[string, (keys: Keys, key: Key) => unknown]>([
  [
    'whose call has ended',
    (keys, key) => {
      keys.started(key, 1)
      keys.answered(key, undefined)
    },
  ],
  [
    'that was just read',
    (keys, key) => {
      keys.started(key, 2)
      keys.answered(key, { is: 'to-read' })
      keys.read(key, { lane: key.lane, rows: [eventRow('4')], waitsMs: null }, 2, 0)
    },
  ],
])('a key %s keeps its events while others of its line are read', (_, goOn) => {
  const keys = someKeys()
  const key = keyWith(keys, [eventRow('1'), eventRow('2')], firstLane(1))
  keys.readAgain(keyWith(keys, [eventRow('3')], firstLane(2)))
  goOn(keys, key)
  expect(key.queue).toHaveLength(1)
})

it('an unavailable destination costs nothing until its probe is due', () => {
  const scheduler = someScheduler()
  const { keys, breakers } = scheduler
  const dead = Array.from({ length: 50 }, (_, n) => {
    breakers.unavailable(`customer-${n}`, n, new Error('refused'))
    return keyWith(keys, [eventRow(String(n + 1), { topic: `customer-${n}` })], firstLane(n))
  })
  expect(scheduler.next(50)).toEqual({ batches: [], nextAt: 100 })
  const asked = vi.spyOn(breakers, 'probeAt')
  const healthy = keyWith(keys, [eventRow('51')], firstLane(51))
  expect(startedLanes(scheduler, 60)).toEqual([healthy.lane])
  expect(startedLanes(scheduler, 101)).toEqual(dead.slice(0, 2).map(({ lane }) => lane))
  expect(asked).toHaveBeenCalledTimes(2)
})

/** Counts how often the lines of unavailable destinations, and their sets of keys, are read while one healthy event passes. */
function readsOfRestingLines(destinations: number, keysOfEach: number, limit: number): number {
  const scheduler = someScheduler({ limits: { ...usualLimits, keys: limit } })
  const { keys, breakers } = scheduler
  const [stuck, cause] = [destinations * keysOfEach, new Error('refused')]
  for (let n = 1; n <= stuck; n++) {
    const topic = `customer-${n % destinations}`
    breakers.unavailable(topic, 0, cause)
    keys.park(keyWith(keys, [eventRow(String(n), { topic })], String(n)))
  }
  function round(now: number): readonly Batch[] {
    keys.due(now)
    const { batches } = scheduler.next(now)
    keys.trim(now)
    expect(keys.evicted.isDue(now)).toBe(false)
    return batches
  }
  // The first round evicts keys, and the second finds that no more can be evicted.
  round(0)
  round(0)
  expect([keys.places.lines.size, keys.places.active.size]).toEqual([destinations, 0])

  const lookups = vi.spyOn(keys.places.parked, 'has')
  let reads = 0
  function countReads(target: object, name: string): void {
    const value: unknown = Reflect.get(target, name)
    Object.defineProperty(target, name, {
      get() {
        reads += 1
        return value
      },
    })
  }
  for (const line of keys.places.lines.values()) {
    countReads(line.parked, 'size')
    for (const name of new Set([...Object.keys(line), 'isLive'])) countReads(line, name)
  }

  const healthy = keyWith(keys, [eventRow(String(stuck + 1))], firstLane(7))
  for (const batch of round(1)) {
    scheduler.acknowledged(batch.destination, 1)
    scheduler.answered(batch, 1, 2)
    scheduler.ended(batch, { acknowledged: 1 }, { entries: [] }, 2)
    scheduler.release(batch, batch.rows)
  }
  round(3)
  expect(keys.has(healthy.lane)).toBe(false)
  return reads + lookups.mock.calls.length
}

it.each([
  ['fit into memory', 1, 5],
  ['are partly evicted', 3, 2.5],
  ['exceed the limit, but are too few to evict', 1, 0.5],
])('a healthy event reads none of 100 or 10,000 resting lines whose keys %s', (_, keysOfEach, roomOfEach) => {
  expect([100, 10_000].map((lines) => readsOfRestingLines(lines, keysOfEach, lines * roomOfEach))).toEqual([0, 0])
})

it.each([1, 2, 3, 4, 5, 6])(
  'a backlog shares its turns with a lasting flood of new keys, and finishes (seed %i)',
  (seed) => {
    const [random, backlog] = [createRandom(seed), 3000]
    const scheduler = someScheduler()
    const { keys } = scheduler
    const calls: Batch[] = []
    const done = { backlog: 0, live: 0 }
    let lastId = 0
    /** Each key has one event, whose id is also its lane. */
    function poll(events: number, as: 'live' | 'backlog', now: number): void {
      for (const lane of Array.from({ length: events }, () => String(++lastId)))
        keys.arrived({ group: 0, scan: 'new', lane, waitsMs: null, row: eventRow(lane, { readAt: now }) }, now, as)
      for (const key of keys.places.filled) keys.lineUp(key)
    }
    poll(backlog, 'backlog', 0)
    for (let now = 0; done.backlog < backlog && now < 100_000; now += 20) {
      // Three times as many keys arrive as the destination takes.
      poll(random.below(31), 'live', now)
      if (random.chance(0.01)) keys.shed('usual')
      for (const key of random.chance(0.5) ? keys.due(now) : [])
        keys.read(key, { lane: key.lane, rows: [eventRow(key.lane, { readAt: now })], waitsMs: null }, 2, now)
      calls.push(...scheduler.next(now).batches)
      keys.trim(now)
      for (const batch of calls.splice(0, random.below(11))) {
        scheduler.answered(batch, 1, now)
        keys.answered(batch.key, undefined)
        scheduler.release(batch, batch.rows)
        done[Number(batch.key.lane) <= backlog ? 'backlog' : 'live'] += 1
      }
    }
    expect(done.backlog).toBe(backlog)
    expect(done.live).toBeGreaterThan(0.7 * backlog)
    expect(done.live).toBeLessThan(1.3 * backlog)
  },
)
