import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { isSkippedSql } from '../../postgres/schema/rows.sql.ts'
import { waitingColumns } from '../../consumer/receive/late/place-late-events.sql.ts'

/**
 * Reads, for each of the lanes $1, the event that was handled last since the time $2. `readWaitingRows` reads the answer.
 *
 * Index: `published`. Locks: none. No index finds the handled events of a key, so it reads all events since that time.
 */
export function lastHandledStatement(names: Names, lanes: readonly string[], since: Date): Statement {
  const text = `select distinct on (e.lane) ${waitingColumns} from ${names.table('events')} e
where e.status = 'published' and e.published_at >= $2::timestamptz and not ${isSkippedSql}
  and (e.lane in (select unnest($1::bigint[]))) is true
order by e.lane, e.published_at desc, e.id desc`
  return { text, values: [lanes, since.toISOString()] }
}
