import { fineSpan, span } from '../../../kit/wording.ts'
import { noticeableMs, slowLimitsMs } from '../../../postgres/connection/slow-limits.ts'
import { lateMs } from '../../inspect/count-events.sql.ts'
import type { VerdictFacts } from '../facts.ts'
import { type Judged, severityOf } from '../problem.ts'

export const bringStandbyBack =
  'Bring back a standby that synchronous_standby_names lists, or let it catch up. Do not end a waiting commit, because it would become visible although a failover can lose it.'

export interface SlowDatabase {
  /** The beginning of a sentence, without a full stop. */
  readonly what: string
  readonly action: string
  readonly waitMs: number
  /** Whether it is worth a report even if no event is late. */
  readonly isProblem: boolean
}

/** Words the evidence that the database is slow. Undefined if there is none. */
export function findSlowDatabase({
  standbyWaitMs,
  slowReports = [],
  answerMs = 0,
}: VerdictFacts): SlowDatabase | undefined {
  const standbyMs = standbyWaitMs ?? 0
  const answer = Math.max(answerMs, ...slowReports.map((each) => each.answer))
  const commit = Math.max(0, ...slowReports.map((each) => each.commit))
  if (standbyMs >= noticeableMs) {
    const what = `The database is slow: commits wait for a synchronous standby, the oldest for ${span(standbyMs)}`
    return { what, action: bringStandbyBack, waitMs: standbyMs, isProblem: standbyMs >= lateMs }
  }
  const isProblem = answer >= slowLimitsMs.answer || commit >= slowLimitsMs.commit
  // A commit includes an answer, so it is the cause only if it takes much longer.
  if (commit >= 2 * answer && commit >= noticeableMs) {
    const action = 'Check the disk and the synchronous standbys of the database.'
    return { what: `The database is slow: a commit takes ${fineSpan(commit)}`, action, waitMs: commit, isProblem }
  }
  if (answer < noticeableMs) return undefined
  const action = 'Check the load of the database, the network to it, and whether your processes are blocked.'
  return { what: `The database is slow: an answer takes ${fineSpan(answer)}`, action, waitMs: answer, isProblem }
}

/** While no commit succeeds, no event appears that could be late, so this cause does not wait for one. */
export function slowDatabase(facts: VerdictFacts): Judged | undefined {
  const found = findSlowDatabase(facts)
  // Handlers that time out on a slow database look like events that keep failing.
  if (found === undefined || (!found.isProblem && facts.blocked.uncounted.length === 0)) return undefined
  const { what, action, waitMs } = found
  return {
    cause: 'slow',
    severity: severityOf(waitMs),
    sentence: `${what}.`,
    action,
    check: 'relays',
    entries: [{ evidence: { waitMs: Math.round(waitMs) } }],
  }
}
