import type { Row, Statement } from '../../contract/sql-client.ts'
import { forgottenError } from '../../contract/vocabulary.ts'
import type { Names } from '../names.ts'

/** Ids grow with time, so the oldest events of a list are among its first. */
const firstEvents = 1000

/**
 * Reads the age of the oldest given event that a consumer may have received.
 *
 * Parameters: $1 the first 1,000 ids, ascending, $2 the error of events that an inbox may have handled and purged. Index: primary key. Locks: none.
 *
 * The age counts from `created_at`. A replay renews `published_at`, but an inbox counts from the first delivery.
 */
export function oldestTriedStatement(names: Names, ids: readonly string[]): Statement {
  const text = `select extract(epoch from now() - min(created_at) filter (
  where attempts > 0 or requeues > 0 or status in ('published', 'failed', 'held')))::float8 * 1000,
  bool_or(last_error = $2)
from ${names.table('events')} where id = any(array(select unnest($1::bigint[])))`
  return { text, values: [ids.slice(0, firstEvents), forgottenError] }
}

/** The age is 0 when no relay has tried any of them. */
export function readOldestTried(rows: readonly Row[]): {
  readonly oldestAgeMs: number
  readonly hasForgotten: boolean
} {
  return { oldestAgeMs: Math.round(Number(rows[0]?.[0] ?? 0)), hasForgotten: rows[0]?.[1] === 't' }
}
