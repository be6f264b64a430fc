import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { eventFactsSql } from '../inspect/event-facts.sql.ts'

/** Reads the newest 100 rows. No parameters. Index: primary key. Locks: none. */
export function newestRowsStatement(names: Names): Statement {
  return { text: `select ${eventFactsSql} from ${names.table('events')} e order by e.id desc limit 100`, values: [] }
}

/** Reads which of some event ids a table has. Parameters: $1 the event ids. Index: the one on `event_id`. Locks: none. */
export function keptIdsStatement(names: Names, eventIds: readonly string[]): Statement {
  return {
    text: `select to_jsonb(event_id) from ${names.table('events')} where event_id = any($1::uuid[])`,
    values: [eventIds],
  }
}
