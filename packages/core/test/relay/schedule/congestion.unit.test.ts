import { describe, expect, it } from 'vitest'
import type { Outcome } from '../../../src/relay/publish/outcome.ts'
import { Congestion } from '../../../src/relay/schedule/congestion.ts'

const timedOut: Outcome = { acknowledged: 0, failure: { kind: 'unknown', timedOut: true, cause: new Error('late') } }

/** Begins the calls together, with a timeout of 1,000. Returns for each that times out whether the queue was its cause. */
function round(congestion: Congestion, at: number, takeMs: readonly number[]): boolean[] {
  const calls = takeMs.map((ms) => ({ start: congestion.begin(at), ms })).sort((a, b) => a.ms - b.ms)
  return calls.flatMap(({ start, ms }) => {
    const isCongested = congestion.end(start, ms < 1000 ? { acknowledged: 1 } : timedOut, at + Math.min(ms, 1000))
    return ms < 1000 ? [] : [isCongested]
  })
}

const queue = (calls: number, eachMs: number): number[] => Array.from({ length: calls }, (_, n) => (n + 1) * eachMs)

describe('a timeout', () => {
  it.each<[string, number[], boolean[], number]>([
    ['behind calls that queue lowers the limit, and is not the fault of its event', queue(11, 100), [true, true], 5],
    ['that a later call overtakes changes nothing', [600, 1000, 700], [false], Infinity],
    ['behind quick calls changes nothing', [10, 20, 1000], [false], Infinity],
    ['behind a call that hangs is not the fault of its event', [1000, 1000], [false, true], Infinity],
    ['behind a call that hangs may be its fault if a later call overtakes', [1000, 1000, 10], [false, false], Infinity],
  ])('%s', (_, takeMs, congested, limit) => {
    const congestion = new Congestion(1000)
    expect([round(congestion, 0, takeMs), congestion.limit]).toEqual([congested, limit])
  })

  it('in a queue is not overtaken by a retry, which may get the answer to its earlier call', () => {
    const congestion = new Congestion(1000)
    const [queued, retry] = [congestion.begin(0), congestion.begin(0)]
    congestion.end({ ...retry, isRetry: true }, { acknowledged: 1 }, 600)
    expect(congestion.end(queued, timedOut, 1000)).toBe(true)
  })

  it('behind a call that hangs is the fault of its event if the destination answered just before it', () => {
    const congestion = new Congestion(1000)
    const [first, second] = [congestion.begin(0), congestion.begin(0)]
    congestion.end(first, timedOut, 1000)
    expect(congestion.end(second, { ...timedOut, isEventAtFault: true }, 1000)).toBe(false)
  })
})

describe('the limit', () => {
  it.each<[string, (calls: number) => number[]]>([
    ['the link is quick again', (calls) => queue(calls, 1)],
    ['every call is slow, however many there are', (calls) => Array.from({ length: calls }, () => 800)],
  ])('recovers when %s', (_, takeMs) => {
    const congestion = new Congestion(1000)
    round(congestion, 0, queue(11, 100))
    for (const at of [1000, 2000, 3000, 4000]) round(congestion, at, takeMs(congestion.limit))
    expect(congestion.limit).toBe(80)
  })
})
