import { expect, it } from 'vitest'
import type { JudgedDelivery } from '../../../src/operate/verify/comparison.ts'
import { hashMask, type SentRow } from '../../../src/operate/verify/deliveries.sql.ts'
import { joinDeliveries } from '../../../src/operate/verify/joint-delivery.ts'
import { SplitKeys } from '../../../src/operate/verify/split-keys.ts'

const states: Readonly<Record<string, string>> = {
  handled: 'published',
  unhandled: 'held',
  skipped: 'skipped',
  discarded: 'discarded',
}
const judged = (outcome: string): JudgedDelivery =>
  ({ outcome, received: { state: states[outcome] ?? 'absent' } }) as JudgedDelivery

it.each([
  ['handled', 'missing', { outcome: 'handled' }],
  ['handled', 'inFlight', { outcome: 'handled' }],
  ['handled', 'skipped', { outcome: 'handled', effects: [expect.any(Number)] }],
  ['handled', 'unhandled', { outcome: 'unhandled', effects: [0, 1] }],
  ['discarded', 'missing', { outcome: 'discarded' }],
  ['missing', 'purged', { outcome: 'purged' }],
  ['missing', 'beforeStart', { outcome: 'missing' }],
  ['missing', 'unwanted', { outcome: 'missing' }],
  ['unknown', 'beforeStart', { outcome: 'unknown' }],
  ['skipped', 'missing', { outcome: 'missing', holder: undefined }],
  ['skipped', 'unknown', { outcome: 'skipped' }],
])('joins an event that is %s in one inbox and %s in another, in either order', (one, other, expected) => {
  expect(joinDeliveries([one, other].map(judged))).toMatchObject(expected)
  expect(joinDeliveries([other, one].map(judged))).toMatchObject(expected)
})

it.each([
  [1000, 1],
  [100, 16],
])('finds each split key of 1,000 keys once with room for %i keys, in %i passes', (mostKeys, expectedPasses) => {
  const splits = new SplitKeys(5, mostKeys)
  let passes = 0
  do {
    passes += 1
    for (let event = 0; event < 3000; event++) {
      const key = (event * 7) % 1000
      const sent = { hash: Math.floor(hashMask / 1000) * key } as SentRow
      splits.add({ sent, effects: [key % 10 === 0 ? Math.floor(event / 1000) : 0] })
    }
  } while (splits.nextPass())
  expect([splits.count, splits.examples.length, passes]).toEqual([100, 5, expectedPasses])
})
