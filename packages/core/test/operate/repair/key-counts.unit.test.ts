import { createRandom } from '@inorder/harness'
import { expect, test } from 'vitest'
import { KeyCounts } from '../../../src/operate/repair/key-counts.ts'

test('the table gives the same count for each key as a Map does, also while it grows', () => {
  const [random, counts, expected] = [createRandom(1), new KeyCounts(), new Map<number, number>()]
  const hashes = [
    0,
    2 ** 52 - 1,
    ...Array.from({ length: 5000 }, () => random.below(2 ** 26) * 2 ** 26 + random.below(2 ** 26)),
  ]
  for (let step = 0; step < 30_000; step++) {
    const [hash, isTaken] = [random.pick(hashes), random.chance(0.05)]
    const before = expected.get(hash) ?? 0
    if (isTaken) expect(counts.take(hash)).toBe(before)
    else counts.add(hash)
    expected.set(hash, isTaken ? 0 : before + 1)
  }
  expect([...expected.keys()].map((hash) => counts.of(hash))).toEqual([...expected.values()])
})
