import type { Row, Statement } from '../../contract/sql-client.ts'
import { hashMask } from '../verify/deliveries.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { mayBeDuplicateSql, rowSets } from '../../postgres/schema/rows.sql.ts'

/**
 * Lists the keys that have held events, with their last failure and their number. It leaves out keys with a possible duplicate, because only
 * an operator can decide about those. No parameters. Index: `held_events`. Locks: none.
 */
export function heldKeysStatement(names: Names): Statement {
  const text = `select lane & ${hashMask}, extract(epoch from max(failed_at)) * 1000000, count(*) from ${names.table('events')}
where ${rowSets.heldEvents.where} group by lane having bool_or(${mayBeDuplicateSql}) is not true`
  return { text, values: [] }
}

export interface KeyFailure {
  /** In microseconds since 1970. */
  readonly failedAt: number
  /** A key has several held events if a late event went before a held event, and failed too. */
  readonly held: number
}

/** Returns the failure for each hash of a key. Each hash equals `SentRow.hash` for that key. */
export function readHeldKeys(rows: readonly Row[]): Map<number, KeyFailure> {
  return new Map(
    rows.map(([hash, failedAt, held]) => [Number(hash), { failedAt: Number(failedAt), held: Number(held) }]),
  )
}
