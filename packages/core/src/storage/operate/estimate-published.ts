import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../names.ts'
import { isSkippedSql } from '../skipped.ts'

/**
 * Average number of pages to read. Chance selects each page, so the number is off by a fortieth (its square root) in one of 3
 * calls, and by a tenth in one of 16,000. With 400 pages it was off by a tenth in one of 20.
 */
const sampledPages = 1600

/**
 * Estimates the number of published events by topic: counts them on 1,600 random pages of the table, and multiplies. In a
 * table of up to 1,600 pages it counts all.
 *
 * No parameters. Index: none. Locks: none.
 *
 * - To count 2 million entries of an index takes seconds.
 * - The planner's own estimate is as old as the last ANALYZE: after one of the empty table it is 0.
 */
export function estimatePublishedStatement(
  names: Names,
  { isInbox = false }: { readonly isInbox?: boolean } = {},
): Statement {
  const events = names.table('events')
  const pages = `(select greatest(1, pg_relation_size('${events.replaceAll("'", "''")}'::regclass) / current_setting('block_size')::bigint))`
  return {
    text: `with sample as materialized (select least(1, ${String(sampledPages)}::float8 / ${pages}) share)
select topic, count(*) / (select share from sample) from ${events} e tablesample system (least(100, ${String(100 * sampledPages)}::float8 / ${pages}))
where status = 'published'${isInbox ? ` and not ${isSkippedSql}` : ''} group by topic order by topic`,
    values: [],
  }
}

export function readEstimated(rows: readonly Row[]): readonly { readonly topic: string; readonly count: number }[] {
  return rows.map(([topic, count]) => ({ topic: topic as string, count: Math.round(Number(count)) }))
}
