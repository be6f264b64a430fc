import type { Row, Statement } from '../../contract/sql-client.ts'
import { unreadableTopic } from '../../contract/vocabulary.ts'
import type { Names } from '../names.ts'

/** Counts the unreadable messages of an inbox. Parameters: $1 their topic. Index: `failed`, its last 10,000 entries. Locks: none. */
export function countUnreadableStatement(names: Names): Statement {
  return {
    text: `select count(*) from (
  select topic from ${names.table('events')} ended where status in ('failed', 'held') order by failed_at desc limit 10000) capped where topic = $1`,
    values: [unreadableTopic],
  }
}

export function readUnreadable(rows: readonly Row[]): { readonly unreadable?: number } {
  const unreadable = Number(rows[0]?.[0])
  return unreadable === 0 ? {} : { unreadable }
}
