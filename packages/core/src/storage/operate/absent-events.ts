import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../names.ts'
import { readArray } from '../read-array.ts'

/**
 * Returns those of the given ids that no event has.
 *
 * Parameters: $1 ids or event ids, at most 10,000. Index: primary key, or the one on `event_id`. Locks: none.
 */
export function absentEventsStatement(names: Names, column: 'id' | 'event_id', given: readonly string[]): Statement {
  const ids = `select unnest($1::${column === 'id' ? 'bigint' : 'uuid'}[])`
  const text = `select array_agg(id order by id) from (
  ${ids} except select ${column} from ${names.table('events')} where ${column} = any(array(${ids}))) absent (id)`
  return { text, values: [given] }
}

export function readAbsentEvents(rows: readonly Row[]): readonly string[] {
  return readArray(rows[0]?.[0])
}
