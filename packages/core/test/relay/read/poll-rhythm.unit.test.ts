import { describe, expect, it } from 'vitest'
import { createPollRhythm } from '../../../src/relay/read/poll-rhythm.ts'

/** An event: when it is committed, in which slot, and how much later its wake-up arrives, if it has one. */
interface Commit {
  readonly at: number
  readonly slot: number
  readonly wakeUpMs?: number
}

/** Plays ten seconds with the default intervals, one millisecond at a time. */
function play(commits: readonly Commit[], options = {}): { readonly polls: number; readonly delays: number[] } {
  const rhythm = createPollRhythm(10, 200, options)
  const delays: number[] = []
  let [polls, polledAt] = [0, -1]
  for (let now = 0; now < 10_000; now++) {
    for (const { at, slot, wakeUpMs = NaN } of commits) if (at + wakeUpMs === now) rhythm.announced([slot], now)
    if (now < rhythm.nextAt(polledAt, now)) continue
    rhythm.began(now)
    const found = commits.filter(({ at }) => at > polledAt && at <= now)
    rhythm.found(
      found.map(({ slot }) => slot),
      now,
    )
    delays.push(...found.map(({ at }) => now - at))
    polledAt = now
    polls += 1
  }
  return { polls, delays }
}

const every = (ms: number, commit: Omit<Commit, 'at'>): Commit[] =>
  Array.from({ length: Math.floor(9000 / ms) }, (_, number) => ({ at: 3 + number * ms, ...commit }))

describe('the polls of a relay', () => {
  it('run five times a second while it is idle', () => {
    expect(play([]).polls).toBe(50)
  })

  it('run once for each wake-up of a trickle, immediately', () => {
    const { polls, delays } = play(every(100, { slot: 1, wakeUpMs: 0 }))
    expect(Math.max(...delays)).toBe(0)
    expect(polls).toBeLessThanOrEqual(90 + 5)
  })

  it('are shared by wake-ups that keep coming', () => {
    const { polls, delays } = play(every(5, { slot: 1, wakeUpMs: 0 }))
    expect(Math.max(...delays)).toBeLessThanOrEqual(10)
    expect(polls).toBeLessThanOrEqual(9000 / 10 + 10)
  })

  it('follow every wake-up immediately with lowLatency', () => {
    const { delays } = play(every(5, { slot: 1, wakeUpMs: 0 }), { lowLatency: true })
    expect(Math.max(...delays)).toBe(0)
  })

  it('stay rare when they find events before their wake-ups arrive', () => {
    const commits = [...every(100, { slot: 1, wakeUpMs: 2 }), ...every(100, { slot: 2, wakeUpMs: 40 })]
    expect(play(commits).polls).toBeLessThanOrEqual(2 * 90 + 5)
  })

  it.each([
    ['alone', []],
    ['next to one that sends them', every(150, { slot: 2, wakeUpMs: 0 })],
  ])('follow a writer without wake-ups within pollMinMs, %s', (_, others) => {
    const { delays } = play([...every(333, { slot: 1 }), ...others])
    expect(Math.max(...delays)).toBeLessThanOrEqual(200)
    expect(Math.max(...delays.slice(3))).toBeLessThanOrEqual(10)
  })
})
