import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'

/** The age of the oldest event in each state, in ms. Null if there is none. */
export interface OldestEvents {
  readonly publishedMs: number | null
  /** Since the oldest failed or held event was created. */
  readonly failedMs: number | null
  /** Since the oldest retrying event was created. */
  readonly retryingMs: number | null
}

/**
 * Reads the age of the oldest event in each state.
 *
 * No parameters. Indexes: the first entry of `published`, and the first 1,000 of `failed` and `waiting`. Locks: none.
 */
export function oldestEventsStatement(names: Names): Statement {
  const events = names.table('events')
  const age = (column: string): string => `extract(epoch from clock_timestamp() - min(${column}))::float8 * 1000`
  return {
    text: `select (select ${age('published_at')} from (select published_at from ${events} where status = 'published' order by published_at limit 1) published),
  (select ${age('created_at')} from (select created_at from ${events} where status in ('failed', 'held') order by failed_at limit 1000) ended),
  (select ${age('created_at')} from (select created_at, attempts from ${events} where available_at is not null order by available_at, id limit 1000) waiting where attempts > 0)`,
    values: [],
  }
}

export function readOldestEvents(rows: readonly Row[]): OldestEvents {
  const [published, failed, retrying] = rows[0] ?? []
  const ms = (value: Row[number] | undefined): number | null =>
    value === null || value === undefined ? null : Number(value)
  return { publishedMs: ms(published), failedMs: ms(failed), retryingMs: ms(retrying) }
}
