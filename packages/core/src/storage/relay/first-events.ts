import type { Row, Statement } from '../../contract/sql-client.ts'
import { waitsSql } from './event-waits.ts'
import { type Names, statementName } from '../names.ts'
import { otherServerSql } from './server-name.ts'

/** The first pending or held event of a key. */
export interface FirstEvent {
  readonly lane: string
  readonly id: string
  /** Null with total ordering, where the events behind it may have any topic. */
  readonly topic: string | null
  readonly waits: boolean
}

/**
 * Reads the first event of each key in a range of lanes. So a relay finds keys that its memory lacks.
 *
 * Parameters: $1 first lane, $2 last lane, $3 keys, $4 the expected server. Index: `lane`, in a loose index scan. Locks: none.
 *
 * - If the answer has fewer than $3 keys, the range has no more.
 * - The literal `limit 1` keeps the estimate below the cost at which the server compiles a statement.
 */
export function firstEventsStatement(
  names: Names,
): (from: string, to: string, keys: number, server?: string) => Statement {
  const text = `${firstEventsSql(names)}\n${otherServerSql(names, '$4', 4)}`
  const name = statementName('sweep', text)
  return (from, to, keys, server) => ({ name, text, values: [from, to, keys, server ?? null] })
}

/** `before` and `after` are more branches of the union, which the server runs in their order. */
export function firstEventsSql(names: Names, before = '', after = ''): string {
  const columns = 'lane, id, topic, ordering, status, available_at'
  const next = (from: string): string => `select ${columns} from ${names.table('events')}
   where status in ('pending', 'held') and (lane, id) ${from} and lane <= $2::bigint order by lane, id limit 1`
  return `with recursive first_events as (
  (select first_event.*, 1 number from (${next('>= ($1::bigint, 0::bigint)')}) first_event)
  union all
  select next_event.*, previous.number + 1
  from first_events previous cross join lateral (${next('> (previous.lane, 9223372036854775807)')}) next_event where previous.number < $3::int)
${before}select lane, id, case when ordering <> 'total' then topic end, ${waitsSql(names, 'e')} is not null from first_events e${after}`
}

export function readFirstEvents(rows: readonly Row[]): FirstEvent[] {
  return rows.map(([lane, id, topic, waits]) => ({
    lane: lane as string,
    id: id as string,
    topic: topic as string | null,
    waits: waits === 't',
  }))
}
