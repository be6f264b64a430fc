import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from './names.ts'

/** One statement moves at most this many rows of an inbox. */
export const mostMoves = 2000

/**
 * Gives the rows $1 new ids in the order of the list. Index: primary key. Locks: the rows, and the row of the settings.
 *
 * It waits for a handler that is running. If that handler succeeds, its event keeps its id.
 */
export function moveToEndStatement(names: Names, ids: readonly string[]): Statement {
  return { text: `select ${names.quotedSchema}.move_to_end($1::bigint[])`, values: [ids] }
}
