import { expect, it } from 'vitest'
import { firstLane } from '../../src/contract/lane.ts'
import { createInFlight } from '../../src/relay/schedule/in-flight.ts'
import type { Key } from '../../src/relay/schedule/key.ts'
import type { Keys } from '../../src/relay/schedule/keys.ts'
import { usualLimits } from '../../src/relay/limits.ts'
import { createBreakers } from '../../src/relay/schedule/breaker.ts'
import { createReadyKeys, type ReadyKeys, type ReadyKeysOptions } from '../../src/relay/schedule/ready-keys.ts'
import { eventRow } from '../support/event-row.ts'
import { keyWith, someKeys } from '../support/some-keys.ts'

const limits = {
  maxInFlight: 10,
  maxInFlightBytes: 100,
  maxInFlightPerDestination: 10,
  batchSize: 1,
  batchBytes: 10,
  slowMs: 1,
}

function readyOf(keys: Keys, options: Partial<ReadyKeysOptions>): ReadyKeys {
  return createReadyKeys({
    limits: usualLimits,
    keys,
    inFlight: createInFlight(limits, () => 0),
    isCurrent: () => true,
    breakers: createBreakers({ minMs: 1, maxMs: 1 }),
    mayPublish: () => true,
    mayRun: () => true,
    run: () => undefined,
    ...options,
  })
}

it('a key starts although hundreds before it are blocked', () => {
  const keys = someKeys()
  const started: string[] = []
  const ready = readyOf(keys, {
    mayRun: ({ slot }) => slot === 2,
    run: (key) => {
      started.push(key.lane)
      keys.started(key, 1)
    },
  })
  for (let n = 1n; n <= 250n; n++) keyWith(keys, [eventRow(String(n))], String(BigInt(firstLane(1)) + n))
  keyWith(keys, [eventRow('251')], firstLane(2))
  for (let turn = 0; turn < 3; turn++) ready.start(0)
  expect(started).toEqual([firstLane(2)])
})

it.each<[string, 'park' | 'readAgain', (keys: Keys) => unknown]>([
  ['the queues are full', 'park', (keys) => keys.shed('usual')],
  ['an operator acted', 'readAgain', (keys) => keys.changed([], 1)],
  ['their copies are old', 'readAgain', (keys) => readyOf(keys, { isCurrent: () => false }).start(0)],
])('keys that give up their events stay in front of those that have none, if %s', (_, unload, disturb) => {
  const keys = someKeys()
  const all = [1, 2, 3, 4].map((n) => keyWith(keys, [eventRow(String(n))], firstLane(n)))
  for (const key of all.slice(2)) keys[unload](key)
  disturb(keys)
  readyOf(keys, {}).start(0)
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
