import { tooOldMs } from '../../storage/operate/count-events.ts'
import type { WhyState } from '../why.ts'

/**
 * The state that `why` gives the events of a problem. Those of `slow` are `ready` or `scheduled`, but for too long. Only an
 * inbox has the last five: its receivers have a fault, they do not get what waits at the broker, the broker has lost or reordered
 * events, it has `maxBacklog` events, or it keeps messages that are not events.
 */
export type VerdictCause =
  | Extract<
      WhyState,
      'skipped' | 'no-relay' | 'unavailable' | 'between-owners' | 'held' | 'failed' | 'retrying' | 'paused'
    >
  | 'slow'
  | 'not-receiving'
  | 'stalled'
  | 'damage'
  | 'full'
  | 'unreadable'

/** One thing that is wrong with an outbox. */
export interface VerdictProblem {
  readonly cause: VerdictCause
  /** `critical`: an operator must act now. `warning`: it may end alone, or an operator wants it. */
  readonly severity: 'critical' | 'warning'
  /** What is wrong, in one sentence. */
  readonly sentence: string
  /** When it began, in ms since 1970. Null when that is not known. */
  readonly sinceMs: number | null
  /** The innermost error behind it. Null without one. */
  readonly error: string | null
  /** What the adapter of a broker wrote around that error, often with the cure. Absent if it wrote nothing. */
  readonly report?: string
  /** What to do about it. */
  readonly action: string
  /** The id of an event that it affects, for `why`. Null when none is known. */
  readonly event: string | null
  /** Relay groups that publish nothing because of it, although they have live relays. */
  readonly stoppedGroups: readonly string[]
}

/** A problem with only the fields that its rule knows. */
export type Judged = Pick<VerdictProblem, 'cause' | 'severity' | 'sentence' | 'action'> & Partial<VerdictProblem>

/** The alerts promise 2 s from commit to broker, and a relay may store an acknowledgement 1 s later. */
export const lateMs = 3000

export const severityOf = (forMs: number): VerdictProblem['severity'] => (forMs > tooOldMs ? 'critical' : 'warning')
