import type { Statement } from '../contract/sql-client.ts'
import type { Names } from '../postgres/schema/names.ts'
import type { NewEvent } from './insert-events.sql.ts'

/**
 * Waits until no other transaction writes to the keys of these events, and locks the keys until this transaction ends.
 *
 * Parameters: $1 topics, $2 keys, $3 orderings or null. Reads the settings. Locks: advisory ones, at most 1,025, in ascending
 * order. The migration that creates the function describes them, because plain SQL can call it too.
 *
 * A separate statement: under READ COMMITTED the INSERT after it gets a snapshot that is newer than the locks.
 */
export function lockKeysStatement(names: Names, events: readonly NewEvent[]): Statement {
  return {
    text: `select ${names.quotedSchema}.lock_keys($1::text[], $2::text[], $3::text[])`,
    values: [events.map(({ topic }) => topic), events.map(({ key }) => key), events.map(({ ordering }) => ordering)],
  }
}

/**
 * Stores whether writers of a key wait for each other, for the SQL function `enqueue`.
 *
 * Parameters: $1 whether they wait. Locks: the row of the settings, and only if the value changes, so that a usual start waits
 * for no other session.
 */
export function storeSerializeWritesStatement(names: Names, serializeWrites: boolean): Statement {
  return {
    text: `update ${names.table('settings')} set serialize_writes = $1::boolean where serialize_writes is distinct from $1::boolean`,
    values: [serializeWrites],
  }
}

/** The same as text, for teams that run migrations themselves. */
export function storeSerializeWritesSql(names: Names, serializeWrites: boolean): string {
  return storeSerializeWritesStatement(names, serializeWrites).text.replaceAll('$1', String(serializeWrites))
}
