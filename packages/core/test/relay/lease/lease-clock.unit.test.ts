import { describe, expect, it } from 'vitest'
import { LeaseClock } from '../../../src/relay/lease/lease-clock.ts'

/** A lease of 9 s, whose first heartbeat was sent at 0. */
function joined(process?: string, otherExpiresAt = Infinity): LeaseClock {
  const clock = new LeaseClock(9000)
  clock.renewed(0, process)
  clock.joined()
  clock.endBeat(otherExpiresAt, 0)
  return clock
}

describe('a lease', () => {
  it.each<[string, string | undefined, (clock: LeaseClock) => void, number]>([
    ['from when its heartbeat was sent', undefined, () => undefined, 9000],
    ['only as long as others need to miss the backend that it noted', 'a', () => undefined, 1000],
    ['longer after a look has seen that backend', 'a', (clock) => clock.looked(700, 1400), 1700],
    ['that long after noting a backend without an answer', undefined, (clock) => clock.naming(3000), 4000],
  ])('holds %s', (_, process, happen, until) => {
    const clock = joined(process)
    happen(clock)
    expect([clock.holds(until - 1), clock.holds(until)]).toEqual([true, false])
  })

  it('holds nothing under a new id until it has read its slots', () => {
    const clock = joined()
    clock.reset()
    clock.renewed(200, undefined)
    expect(clock.holds(300)).toBe(false)
  })

  it.each<[string, LeaseClock, LeaseClock['next']]>([
    ['after a third of its time', joined(), { is: 'heartbeat', at: 3000 }],
    ['just after another lease may expire', joined(undefined, 500), { is: 'heartbeat', at: 550 }],
    ['sooner if it has noted a backend', joined('a'), { is: 'look', at: 700 }],
  ])('sends its next statement %s', (_, clock, next) => {
    expect(clock.next).toEqual(next)
  })

  it('asks for its share once, and looks for it often for half a lease', () => {
    const clock = joined()
    const ask = (now: number): unknown => {
      clock.endBeat(Infinity, now)
      return [clock.wantsShare(now), clock.next.at - now]
    }
    expect([100, 4000, 4600].map(ask)).toEqual([
      [true, 250],
      [false, 250],
      [false, 3000],
    ])
  })
})
