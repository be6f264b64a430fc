import { describe, expect, it } from 'vitest'
import type { RelaySignal } from '../../../src/index.ts'
import { LeaseClock } from '../../../src/relay/lease/lease-clock.ts'
import { Slowness } from '../../../src/relay/slowness.ts'

describe('a relay that has named its process', () => {
  function answeredAfter(ms: number): LeaseClock {
    const clock = new LeaseClock(9000)
    clock.renewed(0, 'a')
    clock.answered(0, ms)
    clock.joined()
    clock.endBeat(Infinity, 0)
    return clock
  }

  it.for([5, 200, 350, 499])('looks again early enough to keep its lease if each answer takes %i ms', (ms) => {
    const clock = answeredAfter(ms)
    const nextAnswerAt = Math.max(clock.next.at, ms) + ms
    expect([clock.next.is, clock.holds(nextAnswerAt), clock.mayNameProcess(ms)]).toEqual(['look', true, true])
  })

  it('takes that name back at once after a slower answer, and names none for a lease', () => {
    const clock = answeredAfter(600)
    expect(clock.next).toEqual({ is: 'heartbeat', at: 0 })
    expect([clock.mayNameProcess(9599), clock.mayNameProcess(9600)]).toEqual([false, true])
  })
})

describe('the slowness of the database', () => {
  it('is logged once a minute, and only past its limits', () => {
    const signals: RelaySignal[] = []
    const slowness = new Slowness((signal) => signals.push(signal))
    slowness.note('answer', 2999, 0)
    slowness.note('commit', 14_999, 0)
    for (const now of [1000, 60_999, 61_000]) slowness.note('commit', now === 1000 ? 15_000 : 20_000, now)
    expect(
      signals.map((signal) => signal.kind === 'notice' && /one .+ s/.exec(signal.what.split(',')[0] ?? '')?.[0]),
    ).toEqual(['one commit has taken 15.0 s', 'one commit has taken 20.0 s'])
  })

  it('is logged while a commit still waits, if heartbeats are answered', () => {
    const signals: RelaySignal[] = []
    const slowness = new Slowness((signal) => signals.push(signal))
    for (const now of [14_000, 17_000]) slowness.answered(5, now, 0)
    expect(signals).toMatchObject([{ what: expect.stringContaining('one commit has taken 17.0 s') as string }])
  })

  it('is reported while a commit waits, and until a quick commit or a long time has followed', () => {
    const slowness = new Slowness(() => undefined)
    expect([slowness.report(900, 0), slowness.report(4000, 0)]).toEqual([undefined, { answer: 0, commit: 4000 }])
    slowness.note('commit', 6000, 6000)
    expect([slowness.report(21_999), slowness.report(22_000)]).toEqual([{ answer: 0, commit: 6000 }, undefined])
    slowness.note('commit', 5, 7000)
    expect(slowness.report(7000)).toBeUndefined()
  })
})
