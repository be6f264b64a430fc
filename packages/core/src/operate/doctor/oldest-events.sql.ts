import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { scanSql } from '../../postgres/schema/rows.sql.ts'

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
 * No parameters. Indexes: the first entry of `published`, and the first 1,000 of `failed` and `retried`. Locks: none.
 */
export function oldestEventsStatement(names: Names): Statement {
  const age = (column: string): string => `extract(epoch from clock_timestamp() - min(${column}))::float8 * 1000`
  return {
    text: `select (select ${age('published_at')} from (${scanSql(names, 'published', { columns: 'published_at', most: 1 })}) published),
  (select ${age('created_at')} from (${scanSql(names, 'ended', { columns: 'created_at', most: 1000 })}) ended),
  (select ${age('created_at')} from (${scanSql(names, 'retrying', { columns: 'created_at', most: 1000 })}) retrying)`,
    values: [],
  }
}

export function readOldestEvents(rows: readonly Row[]): OldestEvents {
  const [published, failed, retrying] = rows[0] ?? []
  const ms = (value: Row[number] | undefined): number | null =>
    value === null || value === undefined ? null : Number(value)
  return { publishedMs: ms(published), failedMs: ms(failed), retryingMs: ms(retrying) }
}
