import type { Booking } from '../business-rows.ts'
import type { Arrival } from '../duplicates.ts'
import type { Update } from './plain-loop.ts'
import type { Slowness } from './slownesses.ts'

export type Delivery = Pick<Arrival, 'eventId' | 'at'>

export interface Deliveries {
  /** When the trouble began and ended, in microseconds since 1970. */
  readonly from: bigint
  readonly until: bigint
  readonly bookings: readonly Booking[]
  /** What each side delivered during the whole run. */
  readonly byRelays: readonly Delivery[]
  readonly byPlainLoop: readonly Delivery[]
}

export interface ProgressEvidence extends Deliveries {
  readonly slowness: Pick<Slowness, 'of' | 'delaysMs'>
  readonly updates: readonly Update[]
  /** How long the event loop of each relay was blocked, in ms. */
  readonly blockedMs: readonly number[]
  /** Crashes that slots counted during the slowness or after it. */
  readonly crashes: number
}

export interface Shares {
  /** Events that were committed during the trouble. */
  readonly written: number
  /** How many of the written events each side delivered before the trouble ended. */
  readonly byRelays: number
  readonly byPlainLoop: number
  /** Broken promises, as text. Empty means success. */
  readonly broken: readonly string[]
}

export interface Progress extends Shares {
  /** How long the updates of the plain loop took during the slowness. */
  readonly updateMs: { readonly shortest: number; readonly median: number; readonly longest: number }
  readonly crashes: number
}

/** The relays must deliver this share of what the plain loop delivers. */
const leastShareOfPlainLoop = 0.7
/** With a lower load, the comparison would be too easy to pass. */
const leastEventsPerSecond = 5
/**
 * A plain loop that delivers a smaller share of the written events counts as if it had delivered this share. So a plain loop that a busy
 * machine has starved neither makes the comparison too easy to pass, nor fails a run in which Inorder did well.
 */
const leastShareOfWritten = 0.6

type Finding = readonly [isFound: boolean, text: string]

export const textsOf = (findings: readonly Finding[]): string[] =>
  findings.flatMap(([isFound, text]) => (isFound ? text : []))

const isDuring = ({ from, until }: Deliveries, at: bigint | undefined): boolean =>
  at !== undefined && from <= at && at <= until

/** The ids of the events that were committed during the trouble. */
export function writtenDuring(evidence: Deliveries): Set<string> {
  const bookings = evidence.bookings.filter(({ committedAt }) => isDuring(evidence, committedAt))
  return new Set(bookings.flatMap(({ eventIds }) => eventIds))
}

/** Compares what both sides delivered during the trouble, and judges whether the comparison is fair. Pure. */
export function judgeShares(evidence: Deliveries, side = 'the relays'): Shares {
  const events = writtenDuring(evidence)
  const count = (deliveries: readonly Delivery[]): number =>
    new Set(
      deliveries
        .filter(({ eventId, at }) => events.has(eventId) && isDuring(evidence, at))
        .map(({ eventId }) => eventId),
    ).size
  const [written, byRelays, byPlainLoop] = [events.size, count(evidence.byRelays), count(evidence.byPlainLoop)]
  const ms = msBetween(evidence.from, evidence.until)
  const expected = Math.max(byPlainLoop, Math.ceil(leastShareOfWritten * written))
  const measure =
    expected > byPlainLoop ? `the ${expected} that a plain loop should deliver` : `the plain loop's ${byPlainLoop}`
  const broken = textsOf([
    [
      byRelays < leastShareOfPlainLoop * expected,
      `${side} delivered ${byRelays} events, which is less than ${leastShareOfPlainLoop} of ${measure}`,
    ],
    [written < (leastEventsPerSecond * ms) / 1000, `only ${written} events were written in ${ms} ms`],
  ])
  return { written, byRelays, byPlainLoop, broken }
}

/** Judges what was delivered during a slowness, and whether the run can show that. Pure. */
export function judgeProgress(evidence: ProgressEvidence): Progress {
  const { slowness, from, until, updates, blockedMs, crashes } = evidence
  const shares = judgeShares(evidence)
  const durations = updates
    .filter(({ sentAt, answeredAt }) => isDuring(evidence, sentAt) && isDuring(evidence, answeredAt))
    .map(({ sentAt, answeredAt }) => msBetween(sentAt, answeredAt))
    .toSorted((a, b) => a - b)
  const median = durations[Math.floor(durations.length / 2)] ?? 0
  const slowMs = msBetween(from, until)

  const findings: Finding[] = [
    [crashes > 0, `slots counted ${crashes} crashes`],
    [
      median < 0.9 * Math.min(...slowness.delaysMs),
      `the plain loop was not slowed down: its median update took ${median} ms`,
    ],
    [
      slowness.of === 'turns' && blockedMs.some((ms) => ms < 0.8 * slowMs),
      `a relay was not slowed down: its event loop was blocked for ${Math.min(...blockedMs)} of ${slowMs} ms`,
    ],
  ]
  return {
    ...shares,
    updateMs: { shortest: durations[0] ?? 0, median, longest: durations.at(-1) ?? 0 },
    crashes,
    broken: [...shares.broken, ...textsOf(findings)],
  }
}

export function msBetween(from: bigint, until: bigint): number {
  return Number((until - from) / 1000n)
}
