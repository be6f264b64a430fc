import type { Row, Statement } from '../../contract/sql-client.ts'
import { hashMask } from '../../operate/verify/deliveries.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { mayBeDuplicateSql, rowSets } from '../../postgres/schema/rows.sql.ts'

/**
 * Lists the keys that have a held event, with the time of its failure. It leaves out keys with a possible duplicate, because only
 * an operator can decide about those. No parameters. Index: `held_events`. Locks: none.
 */
export function heldKeysStatement(names: Names): Statement {
  const text = `select lane & ${hashMask}, extract(epoch from max(failed_at)) * 1000000 from ${names.table('events')}
where ${rowSets.heldEvents.where} group by lane having bool_or(${mayBeDuplicateSql}) is not true`
  return { text, values: [] }
}

/** Returns the time in microseconds for each hash of a key. Each hash equals `SentRow.hash` for that key. */
export function readHeldKeys(rows: readonly Row[]): Map<number, number> {
  return new Map(rows.map(([hash, failedAt]) => [Number(hash), Number(failedAt)]))
}
