import { lateCommitMs, usualLimits } from '../index.ts'
import type { FoundWork, SearchRange } from './find-work.sql.ts'

/** Where the next search of an outbox begins, so that it does not pass the same dead rows again. */
export interface SearchPosition extends Pick<SearchRange, 'from' | 'running'> {
  /** Next to many dead due times, searches leave the times before this one to the next search from the beginning. */
  readonly dueFrom?: number | undefined
  /** The position is valid only in this database. After a failover, transaction ids repeat, and published events can be pending again. */
  readonly database?: string | undefined
}

export const beginning: SearchPosition = { from: '0', running: [] }

export function rangeFrom({ from, running, dueFrom }: SearchPosition, now: number): SearchRange {
  return { from, running, dueWithinMs: dueFrom === undefined ? undefined : now - dueFrom }
}

/** A position never moves past an event that was found, so searches find that event until it is published. */
export function positionAfter({ dueFrom, database }: SearchPosition, found: FoundWork, sentAt: number): SearchPosition {
  if (database !== undefined && database !== found.database) return beginning
  const { xmax, running, firstPending, hasDue, passedDue } = found
  const isRestored = firstPending !== undefined && BigInt(firstPending) >= BigInt(xmax)
  const hasDeadDue = dueFrom !== undefined || passedDue > usualLimits.deadDue
  return {
    from: isRestored ? beginning.from : (firstPending ?? xmax),
    running,
    database: found.database,
    dueFrom: hasDeadDue && !hasDue ? sentAt - lateCommitMs : dueFrom,
  }
}
