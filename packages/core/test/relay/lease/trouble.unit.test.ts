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

  const afterSuccess = (otherIdleMs: number): TroubleNews => ({
    kind: 'heartbeat',
    hasOthers: true,
    isOtherWell: true,
    otherIdleMs,
  })

  it('steps aside only after six leases if the other relay has been idle since its first failure', () => {
    expect(phases([1, ...twoKeys(), afterSuccess(1)], [60, ...twoKeys(), afterSuccess(Infinity)])).toBe(
      'failing 0, aside 60',
    )
  })

  it('steps aside earlier if it keeps failing after a single success of the other relay', () => {
    const failing = [20, ...twoKeys(), afterSuccess(Infinity)] as const
    expect(phases(failing, [1, afterSuccess(0)], failing)).toBe('failing 0, aside 26')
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

interface QuietRelay {
  trouble: Trouble
  succeededAt: number
  /** The other relays see only what its last heartbeat has stored. */
  stored: { readonly isWell: boolean; readonly succeededAt: number }
  beatAt: number
  /** Each call ends at its time, with its outcome. */
  calls: { readonly lane: string; readonly attempt: number; readonly endsAt: number; readonly fails: boolean }[]
}

interface SparseTraffic {
  readonly perMinute: number
  /** How long a call takes if it fails. */
  readonly failureMs: number
  readonly isSick: (relay: number, now: number) => boolean
}

/** Plays 10 minutes of three relays, whose events arrive at random, each with a new key. Returns the first relay that steps aside. */
function firstAside(seed: number, { perMinute, failureMs, isSick }: SparseTraffic): number | undefined {
  const [random, stepMs] = [createRandom(seed), 250]
  const idle = { trouble: noTrouble, succeededAt: -Infinity, stored: { isWell: true, succeededAt: -Infinity } }
  const relays = [0, 1, 2].map((): QuietRelay => ({ ...idle, beatAt: random.below(3000), calls: [] }))
  for (let now = 0; now < 600_000; now += stepMs)
    for (const [index, relay] of relays.entries()) {
      function call(lane: string, attempt: number, at: number): void {
        const fails = isSick(index, at)
        relay.calls.push({ lane, attempt, fails, endsAt: at + (fails ? failureMs : 0) })
      }
      if (random.chance((perMinute * stepMs) / 60_000 / relays.length)) call(String(now), 1, now)
      const ended = relay.calls.filter(({ endsAt }) => endsAt <= now)
      relay.calls = relay.calls.filter(({ endsAt }) => endsAt > now)
      for (const { lane, attempt, fails } of ended) {
        relay.trouble = nextTrouble(relay.trouble, fails ? failure(lane) : success, now, leaseMs)
        // This is the default backoff, which doubles from a second up to a minute, and of which a random part is left out.
        if (fails) call(lane, attempt + 1, now + Math.min(60_000, 500 * 2 ** attempt) * (1 - random.next() / 2))
        else relay.succeededAt = now
      }
      if (now < relay.beatAt) continue
      const well = relays.filter((other) => other !== relay && other.stored.isWell)
      const otherIdleMs = now - Math.max(...well.map(({ stored }) => stored.succeededAt))
      relay.stored = { isWell: relay.trouble.phase === 'well', succeededAt: relay.succeededAt }
      const news = { kind: 'heartbeat', hasOthers: true, isOtherWell: well.length > 0, otherIdleMs } as const
      relay.trouble = nextTrouble(relay.trouble, news, now, leaseMs)
      relay.beatAt = now + leaseMs / 3
      if (relay.trouble.phase === 'aside') return index
    }
  return undefined
}

describe.each([6, 12, 30].flatMap((perMinute) => [0, 5500].map((failureMs) => ({ perMinute, failureMs }))))(
  'three relays with $perMinute events a minute, whose failures take $failureMs ms',
  (traffic) => {
    const play = (isSick: SparseTraffic['isSick']): (number | undefined)[] =>
      Array.from({ length: 200 }, (_, seed) => firstAside(seed, { ...traffic, isSick }))

    it('blame a relay in at most 4 of 200 shared outages of 40 seconds', () => {
      const blamed = play((_, now) => now >= 60_000 && now < 100_000).filter((relay) => relay !== undefined)
      expect(blamed.length).toBeLessThanOrEqual(4)
    })

    it('send a relay aside that is sick alone', () => {
      expect(new Set(play((relay) => relay === 1))).toEqual(new Set([1]))
    })
  },
)
