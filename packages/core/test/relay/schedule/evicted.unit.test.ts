import { expect, it } from 'vitest'
import { firstLane } from '../../../src/postgres/schema/lane.ts'
import { createEvicted } from '../../../src/relay/schedule/evicted.ts'
import type { Key, Reason } from '../../../src/relay/schedule/key.ts'
import type { Keys } from '../../../src/relay/schedule/keys.ts'
import { eventRow } from '../../support/event-row.ts'
import { keyWith, someKeys } from '../../support/some-keys.ts'

function parkedKey(keys: Keys, n: number, topic: string): Key {
  const key = keyWith(keys, [eventRow(String(n), { topic })], firstLane(n))
  keys.park(key)
  keys.trim(0)
  return key
}

it('a destination keeps two keys in a full memory, and its evicted key is searched when those have left', () => {
  const keys = someKeys({ keys: 1 })
  parkedKey(keys, 1, 'refunds')
  const kept = [2, 3].map((n) => parkedKey(keys, n, 'orders'))
  const third = parkedKey(keys, 4, 'orders')
  expect([keys.has(third.lane), keys.evicted.isDue(0)]).toEqual([false, false])
  for (const key of kept) keys.readAgain(key)
  expect(keys.evicted.next(0)).toMatchObject({ slot: third.slot })
})

it.each(['time', 'room', 'unread keys'])('a search becomes due through %s, although no parked key changes', (cause) => {
  const places = { parked: new Map<Reason, Set<Key>>([['delayed orders', new Set()]]), parkedChanges: 0, stuck: 10 }
  const evicted = createEvicted(places, 10)
  evicted.add(1, 'delayed orders', 0)
  expect(evicted.isDue(0)).toBe(false)
  if (cause === 'room') places.stuck = 1
  if (cause === 'unread keys') evicted.add(2, 'unread', 0)
  expect(evicted.isDue(cause === 'time' ? 60_000 : 0)).toBe(true)
})
