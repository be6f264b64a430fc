import type { Row, Statement } from '../contract/sql-client.ts'
import type { Names } from '../postgres/schema/names.ts'
import { scanSql } from '../postgres/schema/rows.sql.ts'

const mostCounted = 1000
const mostNamed = 3

export interface HeldAtStart {
  readonly count: number
  readonly precision: 'exactly' | 'at least'
  readonly oldest: readonly { readonly id: string; readonly topic: string; readonly key: string | null }[]
}

/**
 * Counts the events that were held before a replica started, and lists the oldest. An event that it has held since then has its own
 * line in the log.
 *
 * Parameters: $1 the id of the replica's relay. Index: `held_events`, or else `held`. Locks: none.
 */
export function heldAtStartStatement(names: Names, relay: string): Statement {
  const and = `failed_at < (select started_at from ${names.table('relays')} where id = $1::text)`
  const held = scanSql(names, 'heldEvents', { columns: 'id, topic, key, failed_at', most: mostCounted, and })
  const text = `select count(*) over (), id, topic, key from (${held}) held order by failed_at, id limit ${String(mostNamed)}`
  return { text, values: [relay] }
}

export function readHeldAtStart(rows: readonly Row[]): HeldAtStart {
  const count = Number(rows[0]?.[0] ?? 0)
  return {
    count,
    precision: count < mostCounted ? 'exactly' : 'at least',
    oldest: rows.map(([, id, topic, key]) => ({ id: id as string, topic: topic as string, key: key as string | null })),
  }
}
