import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { isSkippedSql, rowSets } from '../../postgres/schema/rows.sql.ts'
import { waitingColumns } from '../../consumer/receive/late/place-late-events.sql.ts'

/** The events that a handler may commit from some moment on. An event gets its time when its handler begins, however long that handler runs. */
export interface HandledSince {
  readonly time: string
  /** The row ids of the events whose handlers may have been running at that time. */
  readonly running: readonly string[]
}

/**
 * Reads `HandledSince` for this moment. No parameters. Index: `arrival`, all pending events. Locks: none.
 *
 * A row has an `xmax` while another transaction locks or changes it. That value stays after a rollback, which only makes the list longer.
 * Waiting for the locks of a key at the copy would not do, because a handler can also commit between the comparison and the copy.
 */
export function handledFromNowStatement(names: Names): Statement {
  const text = `select jsonb_build_object('time', statement_timestamp(),
  'running', array(select id::text from ${names.table('events')} e where ${rowSets.pending.where} and xmax::text not in ('0', xmin::text)))`
  return { text, values: [] }
}

export const readHandledSince = (rows: readonly Row[]): HandledSince =>
  JSON.parse(rows[0]?.[0] as string) as HandledSince

/**
 * Reads, for each of the lanes $1, the event that was handled last since the time $2, or among the rows $3. `readWaitingRows` reads the answer.
 *
 * Indexes: `published` and the primary key. Locks: none. No index finds the handled events of a key, so it reads all events since that time.
 */
export function lastHandledStatement(names: Names, lanes: readonly string[], since: HandledSince): Statement {
  const events = names.table('events')
  const text = `select distinct on (e.lane) ${waitingColumns} from (
  select * from ${events} where status = 'published' and published_at >= $2::timestamptz
  union all (select * from ${events} where id = any(array(select unnest($3::bigint[]))) offset 0)) e
where e.status = 'published' and not ${isSkippedSql} and (e.lane in (select unnest($1::bigint[]))) is true
order by e.lane, e.published_at desc, e.id desc`
  return { text, values: [lanes, since.time, since.running] }
}
