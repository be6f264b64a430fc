import { expect, it } from 'vitest'
import { BacklogCounts } from '../../../src/consumer/receive/backlog-counts.ts'
import type { WaitingMessages } from '../../../src/contract/receiver.ts'

const a = { where: 'a', messages: 5 }
const b = { where: 'b', messages: 5, position: '7' }

it.each<[string, WaitingMessages[], WaitingMessages[], number, string | undefined]>([
  ['a queue from which nothing came', [a], [a], 0, 'a'],
  ['no queue from which a message came', [a], [a], 1, undefined],
  ['no queue that was empty before', [{ ...a, messages: 0 }], [a], 0, undefined],
  ['no queue that is empty now', [a], [{ ...a, messages: 0 }], 0, undefined],
  ['a partition at the same offset, while others flow', [a, b], [a, b], 1, 'b'],
  ['no partition that another replica reads', [b], [{ ...b, position: '8' }], 0, undefined],
])('two counts show a stall of %s', (_, first, second, received, where) => {
  const counts = new BacklogCounts()
  counts.compare(first, 0, 1000)
  expect(counts.compare(second, received, 11_000).stalled).toEqual(where && { where, forMs: 10_000 })
})

it('a stall begins only when a late count can no longer explain it', () => {
  const counts = new BacklogCounts()
  const stalls = [0, 90_000, 100_000].map((now) => counts.compare([{ ...a, staleMs: 90_000 }], 0, now).stalled?.forMs)
  expect(stalls).toEqual([undefined, undefined, 10_000])
})
