import type { Row, Statement } from '../../contract/sql-client.ts'
import { type Names, quoteIdentifier, quoteLiteral, statementName } from '../names.ts'
import { nextDueSql } from './due.ts'
import { type FirstEvent, firstEventsSql, readFirstEvents } from './first-events.ts'
import { otherServerSql } from './server-name.ts'

export interface Swept {
  readonly firsts: readonly FirstEvent[]
  /** Index entries of rows that are dead or not committed: among the keys, and before the next due time. */
  readonly passed: { readonly keys: number; readonly due: number }
  readonly nextDueMs: number | null
  /** About the last id that was given out. Null if it was not asked for. */
  readonly lastId: string | null
}

/**
 * Reads what polls do not look at, and counts what that costs: the first events of `first-events.ts`, the next due time without a
 * lower bound, and the end of the table.
 *
 * Parameters: $1 to $4 as there, $5 the first unread id or null. Indexes: `lane`, `waiting`, the primary key. Locks: none.
 *
 * - No limit of a statement counts invisible rows. The server's statistics do, so they are read before and after. With
 *   `track_counts` off they stay 0.
 * - A role that may not read the sequence finds the last id from the last row, and the invisible rows behind it.
 */
export function sweepStatement(
  names: Names,
): (from: string, to: string, keys: number, server?: string, unreadFrom?: string) => Statement {
  const fact = (values: readonly string[]): string =>
    `select 0, null::bigint, json_build_array(${values.join(', ')})::text, false`
  const entries = fact(
    ['lane', 'waiting', 'events_pkey'].map(
      (index) =>
        `pg_stat_get_xact_tuples_returned(to_regclass(${quoteLiteral(`${quoteIdentifier(names.schema)}.${index}`)}))`,
    ),
  )
  const lastRow = `(select id::text from ${names.table('events')} last_row
  where (last_row.id, 0) >= ((select $5::bigint), 0) order by last_row.id desc limit 1)`
  const after = `\nunion all ${fact([nextDueSql(names), lastRow])}\nunion all ${entries}`
  const text = `${firstEventsSql(names, `${entries}\nunion all `, after)}\n${otherServerSql(names, '$4', 4)}`
  const name = statementName('sweep', text)
  return (from, to, keys, server, unreadFrom) => ({
    name,
    text,
    values: [from, to, keys, server ?? null, unreadFrom ?? null],
  })
}

export function readSwept(rows: readonly Row[], unreadFrom: string | undefined): Swept {
  const facts = rows.filter(([, id]) => id === null).map(([, , json]) => JSON.parse(json as string) as unknown[])
  const [before = [], [nextDueMs, lastRow] = [], after = []] = facts
  const firsts = readFirstEvents(rows.filter(([, id]) => id !== null))
  const passed = (index: number, found: number): number =>
    Math.max(0, Number(after[index]) - Number(before[index]) - found)
  const lastSeen = typeof lastRow === 'string' ? lastRow : unreadFrom
  return {
    firsts,
    passed: { keys: passed(0, firsts.length), due: passed(1, 1) },
    nextDueMs: nextDueMs as number | null,
    lastId: lastSeen === undefined ? null : String(BigInt(lastSeen) + BigInt(passed(2, 1))),
  }
}
