import type { Booking } from '../business-rows.ts'
import type { Arrival } from '../duplicates.ts'
import type { Update } from './plain-loop.ts'
import type { Slowness } from './slownesses.ts'

type Delivery = Pick<Arrival, 'eventId' | 'at'>

export interface ProgressEvidence {
  readonly slowness: Pick<Slowness, 'of' | 'delaysMs'>
  /** When the slowness began and ended, in microseconds since 1970. */
  readonly from: bigint
  readonly until: bigint
  readonly bookings: readonly Booking[]
  /** What each side brought to its broker during the whole run. */
  readonly byRelays: readonly Delivery[]
  readonly byPlainLoop: readonly Delivery[]
  readonly updates: readonly Update[]
  /** How long the event loop of each relay was blocked, in ms. */
  readonly blockedMs: readonly number[]
  /** Crashes that slots counted during the slowness or after it. */
  readonly crashes: number
}

export interface Progress {
  /** Events that were committed during the slowness. */
  readonly written: number
  /** How many of the written events each side delivered before the slowness ended. */
  readonly byRelays: number
  readonly byPlainLoop: number
  /** How long the updates of the plain loop took during the slowness. */
  readonly updateMs: { readonly shortest: number; readonly median: number; readonly longest: number }
  readonly crashes: number
  /** Broken promises, as text. Empty means success. */
  readonly broken: readonly string[]
}

/** The relays must deliver this share of what the plain loop delivers. */
const leastShareOfPlainLoop = 0.7
/** With a lower load, or a plain loop that delivers a smaller share of it, the comparison would be too easy to pass. */
const leastEventsPerSecond = 5
const leastShareOfWritten = 0.6

/** Judges what was delivered during a slowness, and whether the run can show that. Pure. */
export function judgeProgress(evidence: ProgressEvidence): Progress {
  const { slowness, from, until, bookings, updates, blockedMs, crashes } = evidence
  const isDuring = (at: bigint | undefined): boolean => at !== undefined && from <= at && at <= until
  const events = new Set(
    bookings.filter(({ committedAt }) => isDuring(committedAt)).flatMap(({ eventIds }) => eventIds),
  )
  const count = (deliveries: readonly Delivery[]): number =>
    new Set(deliveries.filter(({ eventId, at }) => events.has(eventId) && isDuring(at)).map(({ eventId }) => eventId))
      .size
  const [written, byRelays, byPlainLoop] = [events.size, count(evidence.byRelays), count(evidence.byPlainLoop)]
  const durations = updates
    .filter(({ sentAt, answeredAt }) => isDuring(sentAt) && isDuring(answeredAt))
    .map(({ sentAt, answeredAt }) => msBetween(sentAt, answeredAt))
    .toSorted((a, b) => a - b)
  const median = durations[Math.floor(durations.length / 2)] ?? 0
  const slowMs = msBetween(from, until)

  const findings: [isFound: boolean, text: string][] = [
    [
      byRelays < leastShareOfPlainLoop * byPlainLoop,
      `the relays delivered ${byRelays} events, which is less than ${leastShareOfPlainLoop} of the plain loop's ${byPlainLoop}`,
    ],
    [crashes > 0, `slots counted ${crashes} crashes`],
    [written < (leastEventsPerSecond * slowMs) / 1000, `only ${written} events were written in ${slowMs} ms`],
    [byPlainLoop < leastShareOfWritten * written, `the plain loop delivered only ${byPlainLoop} of ${written} events`],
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
    written,
    byRelays,
    byPlainLoop,
    updateMs: { shortest: durations[0] ?? 0, median, longest: durations.at(-1) ?? 0 },
    crashes,
    broken: findings.filter(([isFound]) => isFound).map(([, text]) => text),
  }
}

function msBetween(from: bigint, until: bigint): number {
  return Number((until - from) / 1000n)
}
