import { createRandom } from '@inorder/harness'
import { describe, expect, it } from 'vitest'
import type { Failure } from '../../../src/index.ts'
import { nextTrouble, noTrouble, type Trouble, type TroubleNews } from '../../../src/relay/lease/trouble.ts'

const leaseMs = 10_000
const success: TroubleNews = { kind: 'success' }
const failure = (lane: string, more: Partial<Failure> = {}): TroubleNews => ({
  kind: 'failure',
  lane,
  failure: { kind: 'rejected', cause: 'no', ...more },
})
const twoKeys = (more?: Partial<Failure>): TroubleNews[] => [failure('a', more), failure('b', more)]
const heartbeat = (isOtherWell = true, hasOthers = true): TroubleNews => ({ kind: 'heartbeat', hasOthers, isOtherWell })

type Period = readonly [seconds: number, ...news: TroubleNews[]]

/** Repeats each list of news once a second, and returns the phases in which the seconds ended, each with its first second. */
function phases(...periods: Period[]): string {
  const changes: string[] = []
  let [trouble, second] = [noTrouble, 0]
  for (const [seconds, ...news] of periods)
    for (const end = second + seconds; second < end; second++) {
      const before = trouble.phase
      for (const each of news) trouble = nextTrouble(trouble, each, 1000 * second, leaseMs)
      if (trouble.phase !== before) changes.push(`${trouble.phase} ${second}`)
    }
  return changes.join(', ')
}

describe('a relay next to a relay that is well', () => {
  it.each<[string, TroubleNews[]]>([
    ['only one key fails', [failure('a')]],
    ['only one key waits for its destination', [failure('a', { kind: 'unavailable', destination: 'orders' })]],
    ['anything succeeds', [...twoKeys(), success]],
    ['its failures are permanent', twoKeys({ kind: 'permanent' })],
    ['its failures name a wait', [...twoKeys({ retryAfterMs: 0 }), ...twoKeys({ waitAtLeastMs: 5 })]],
  ])('stays well if %s', (_, news) => {
    expect(phases([100, ...news, heartbeat()])).toBe('')
  })

  it.each([
    ['two keys', twoKeys()],
    ['the whole broker', [failure('a', { kind: 'unavailable' })]],
  ])('steps aside after a lease of failures of %s, and returns six leases later', (_, news) => {
    expect(phases([11, ...news, heartbeat()], [200, heartbeat()])).toBe('failing 0, aside 10, returned 70, failing 130')
  })

  const untilAside = [11, ...twoKeys(), heartbeat()] as const

  it.each<[string, Period[], string]>([
    [
      'steps aside again at its first failure',
      [
        [60, heartbeat()],
        [1, failure('c'), heartbeat()],
      ],
      'returned 70, aside 71',
    ],
    [
      'is well at its first success',
      [
        [60, heartbeat()],
        [1, success],
      ],
      'returned 70, well 71',
    ],
    [
      'keeps its pause after a late success',
      [
        [1, success],
        [100, heartbeat()],
      ],
      'well 70',
    ],
    ['returns at once if no other relay wants slots', [[1, heartbeat(false, false)]], 'returned 11'],
  ])('that was aside %s', (_, periods, later) => {
    expect(phases(untilAside, ...periods)).toBe(`failing 0, aside 10, ${later}`)
  })

  it('does not count the failures of a time without heartbeats', () => {
    expect(phases([1, heartbeat()], [30, ...twoKeys()], [5, ...twoKeys(), heartbeat()])).toBe('failing 1')
  })
})

interface Simulated {
  trouble: Trouble
  /** The other relays see only what its last heartbeat has stored. */
  stored: Trouble['phase']
  beatAt: number
  /** The times at which it stepped aside and returned, in turn. */
  readonly turns: number[]
}

/** Plays 20 minutes of a group under steady traffic. Returns its relays, and for how many steps none of them wanted slots. */
function simulate(seed: number, size: number, isSick: (relay: number, now: number) => boolean) {
  const random = createRandom(seed)
  const relays = Array.from(
    { length: size },
    (): Simulated => ({ trouble: noTrouble, stored: 'well', beatAt: random.below(3000), turns: [] }),
  )
  let unwanted = 0
  for (let now = 0; now < 1_200_000; now += 500) {
    // Heartbeats of one step are concurrent, and do not see each other.
    const seen = relays.map(({ stored }) => stored)
    for (const [index, relay] of relays.entries()) {
      const wasAside = relay.trouble.phase === 'aside'
      const outcome = isSick(index, now) ? failure(String(random.below(50))) : success
      if (!wasAside) relay.trouble = nextTrouble(relay.trouble, outcome, now, leaseMs)
      if (now < relay.beatAt) continue
      const others = seen.filter((phase, other) => other !== index && phase !== 'aside')
      relay.trouble = nextTrouble(relay.trouble, heartbeat(others.includes('well'), others.length > 0), now, leaseMs)
      relay.stored = relay.trouble.phase
      relay.beatAt = now + 2000 + random.below(2000)
      if (wasAside !== (relay.stored === 'aside')) relay.turns.push(now)
    }
    if (relays.every(({ stored }) => stored === 'aside')) unwanted++
  }
  return { relays, unwanted }
}

describe.each(Array.from({ length: 12 }, (_, seed) => [2 + (seed % 3), seed]))(
  '%i relays with the seed %i',
  (size, seed) => {
    it('always have a relay that wants the slots, and pause between two moves, whoever falls sick when', () => {
      const periods = Array.from({ length: size }, (_, relay) => 5000 + createRandom(100 * seed + relay).below(60_000))
      const { relays, unwanted } = simulate(seed, size, (relay, now) =>
        createRandom(seed + 1000 * relay + 10_000 * Math.floor(now / (periods[relay] ?? 1))).chance(0.6),
      )
      const pauses = relays.flatMap(({ turns }) =>
        turns.flatMap((at, n) => (n % 2 === 1 ? at - (turns[n - 1] ?? 0) : [])),
      )
      expect(unwanted).toBe(0)
      expect(pauses.length).toBeGreaterThan(0)
      expect(Math.min(...pauses)).toBeGreaterThan(5 * leaseMs)
    })

    it('move no slot if all fall sick and recover within three seconds of each other', () => {
      const { relays } = simulate(seed, size, (relay, now) => (now + 1000 * relay) % 200_000 > 100_000)
      expect(relays.flatMap(({ turns }) => turns)).toEqual([])
    })
  },
)
