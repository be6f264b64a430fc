import type { Statement } from '../../contract/sql-client.ts'
import { microsSql } from '../inspect/record.sql.ts'
import { isCopySql } from '../../postgres/schema/backfill-marks.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { isEventSql, scanSql } from '../../postgres/schema/rows.sql.ts'

/**
 * Reads when the newest event that an inbox has received was created, in microseconds, or null. It leaves out the copies of a repair,
 * because they do not show how far the consumer has read.
 *
 * No parameters. Index: primary key, the last 1,000 entries. Locks: none.
 */
export function newestReceivedStatement(names: Names): Statement {
  const newest = scanSql(names, 'all', { columns: 'topic, created_at, came_by', direction: 'desc', most: 1000 })
  const text = `select ${microsSql('max(created_at)')} from (${newest}) e where ${isEventSql} and not ${isCopySql}`
  return { text, values: [] }
}
