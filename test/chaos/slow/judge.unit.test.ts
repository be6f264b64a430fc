import { describe, expect, test } from 'vitest'
import { judgeProgress, type ProgressEvidence } from './judge.ts'

const second = (seconds: number): bigint => BigInt(seconds * 1_000_000)
const ids = (count: number): string[] => Array.from({ length: count }, (_, index) => `e${index}`)
const delivered = (count: number, at = 15) => ids(count).map((eventId) => ({ eventId, at: second(at) }))
const update = (from: number, until: number) => ({ sentAt: second(from), answeredAt: second(until) })

// The slowness lasts from second 10 to second 20.
const good: ProgressEvidence = {
  slowness: { of: 'turns', delaysMs: [1000] },
  from: second(10),
  until: second(20),
  bookings: [
    { eventIds: ['early'], committedAt: second(9) },
    { eventIds: ids(100), committedAt: second(11) },
  ],
  byRelays: delivered(63),
  byPlainLoop: delivered(90),
  updates: [update(8, 8), update(11, 12), update(13, 16), update(17, 19), update(20, 25)],
  blockedMs: [10_000, 9000],
  crashes: 0,
}
const tooFew = "the relays delivered 62 events, which is less than 0.7 of the plain loop's 90"

describe('the judge of progress', () => {
  test('accepts relays that deliver 0.7 of what the plain loop delivers', () => {
    const updateMs = { shortest: 1000, median: 2000, longest: 3000 }
    expect(judgeProgress(good)).toEqual({
      written: 100,
      byRelays: 63,
      byPlainLoop: 90,
      updateMs,
      crashes: 0,
      broken: [],
    })
  })

  test('accepts relays that do well beside a plain loop that a busy machine has starved', () => {
    expect(judgeProgress({ ...good, byRelays: delivered(65), byPlainLoop: delivered(47) }).broken).toEqual([])
  })

  test.each<[string, Partial<ProgressEvidence>, string]>([
    ['relays that deliver too little', { byRelays: delivered(62) }, tooFew],
    ['relays that catch up only after the slowness', { byRelays: [...delivered(62), ...delivered(100, 21)] }, tooFew],
    ['relays that reach their share only with duplicates', { byRelays: [...delivered(62), ...delivered(62)] }, tooFew],
    [
      'relays that reach their share only with an earlier event',
      { byRelays: [...delivered(62), { eventId: 'early', at: second(11) }] },
      tooFew,
    ],
    ['a slowness that counts as a crash', { crashes: 85 }, 'slots counted 85 crashes'],
    ['a run without load', { bookings: [] }, 'only 0 events were written in 10000 ms'],
    [
      'relays that only beat a plain loop which delivers next to nothing',
      { byRelays: delivered(41), byPlainLoop: delivered(5) },
      'the relays delivered 41 events, which is less than 0.7 of the 60 that a plain loop should deliver',
    ],
    [
      'a slowness that did not take place',
      { updates: [update(11, 11.25), update(12, 12.25), update(13, 15)] },
      'the plain loop was not slowed down: its median update took 250 ms',
    ],
    [
      'a slowness that nothing has measured',
      { updates: [] },
      'the plain loop was not slowed down: its median update took 0 ms',
    ],
    [
      'a relay whose event loop stayed quick',
      { blockedMs: [10_000, 0] },
      'a relay was not slowed down: its event loop was blocked for 0 of 10000 ms',
    ],
  ])('finds %s', (_, change, text) => {
    expect(judgeProgress({ ...good, ...change }).broken).toEqual([text])
  })
})
