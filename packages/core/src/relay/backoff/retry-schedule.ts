import type { PublisherDefaults } from '../../contract/publisher.ts'
import { readRetryRules, type RetryRules } from '../relay-options.ts'
import { backoffMs } from './backoff.ts'

/** The wait after one counted failure of an event, in ms, drawn evenly from this range. */
export interface RetryWait {
  /** Counted failures so far. */
  readonly failures: number
  readonly minMs: number
  readonly maxMs: number
}

/** When an event that is always rejected is retried. */
export interface RetrySchedule {
  /** The first waits, at most 1,000. With `more`, further waits follow that equal the last one. */
  readonly waits: readonly RetryWait[]
  /** Waits that are not listed: Infinity when the event never fails. */
  readonly more: number
  /** Sum of all waits in ms, or null when they never end. The time of the attempts is added to it. */
  readonly lastsMs: { readonly min: number; readonly max: number } | null
}

const listed = 1000

/**
 * The waits of a relay with these options, with the range of their jitter. Pure: the relay gets its waits from the same formula.
 * `suggested` is `capabilities.defaults` of its publisher.
 *
 * @throws OutboxError OPTIONS_INVALID
 */
export function retrySchedule(options: RetryRules = {}, suggested?: PublisherDefaults): RetrySchedule {
  const { backoffMinMs: baseMs, backoffMaxMs: capMs, maxAttempts } = readRetryRules(options, suggested)
  // No wait follows the last attempt.
  const count = maxAttempts - 1
  const waits = Array.from({ length: Math.min(count, listed) }, (_, index): RetryWait => {
    const failures = index + 1
    const at = (random: number): number => backoffMs(failures, { baseMs, capMs }, () => random)
    return { failures, minMs: at(0), maxMs: at(1) }
  })
  const more = count - waits.length
  const last = waits.at(-1)
  const sum = (of: (wait: RetryWait) => number): number =>
    waits.reduce((total, wait) => total + of(wait), more === 0 || last === undefined ? 0 : more * of(last))
  const lastsMs = more === Infinity ? null : { min: sum(({ minMs }) => minMs), max: sum(({ maxMs }) => maxMs) }
  return { waits, more, lastsMs }
}
