import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../names.ts'
import { isBlockedSql } from './blocked-keys.ts'
import type { CountedState } from './count-events.ts'
import { eventFactsSql } from './event-facts.ts'
import { holdsSql } from './hold-lane.ts'

/** Rows that are read. They are anywhere in the table, so each costs a page. */
export const searchedInState = 2000

/** A state as the counts name it. `pending` is ready, retrying and blocked together. */
export type ListedState = CountedState | 'pending'

export interface StateCriteria {
  readonly state: ListedState
  readonly topic: string | null
  readonly key: string | null
  readonly type: string | null
  readonly cause: string | null
}

const unpublished = "status in ('pending', 'held') order by lane, id"

/** For each state: the scan of an index that has its events, which of the rows are in it, and the order of its list. */
const ways: Readonly<Record<ListedState, { readonly scan: string; readonly is: string; readonly order: string }>> = {
  pending: { scan: unpublished, is: "status = 'pending'", order: 'id' },
  ready: { scan: unpublished, is: 'not blocked', order: 'id' },
  blocked: { scan: unpublished, is: "blocked and status = 'pending' and available_at is null", order: 'id' },
  retrying: {
    scan: "status = 'pending' and available_at is not null order by available_at, id",
    is: 'true',
    order: 'id',
  },
  scheduled: {
    scan: 'available_at is not null order by available_at, id',
    is: "status = 'scheduled'",
    order: 'available_at, id',
  },
  held: { scan: "status = 'held' order by failed_at desc", is: 'true', order: 'failed_at desc, id desc' },
  failed: {
    scan: "status in ('failed', 'held') order by failed_at desc",
    is: "status = 'failed'",
    order: 'failed_at desc, id desc',
  },
}

/**
 * Lists unpublished events in one state, however old they are.
 *
 * Parameters: $1 topic, $2 key, $3 type, $4 text of the last error, each or null; $5 events to skip, $6 events at most.
 * Index: `lane`, `retried`, `waiting`, `held` or `failed`, at most 2,000 entries in the order in which the counts read
 * them. With topic and key, `lane` is read from that key on. Locks: none.
 */
export function listInStateStatement(names: Names, criteria: StateCriteria, skip: number, limit: number): Statement {
  const { state, topic, key, type, cause } = criteria
  const { scan, is, order } = ways[state]
  const events = names.table('events')
  const isOfLanes = scan === unpublished
  const lane = 'hashtextextended($1::text || chr(31) || $2::text, 0)'
  const ofKey =
    isOfLanes && topic !== null && key !== null
      ? `lane >= (select case when ordering = 'key' then ${lane} else '-9223372036854775808'::bigint end from ${names.table('settings')}) and `
      : ''
  const text = `with pauses as materialized (${holdsSql(names)}),
scanned_events as materialized (
  select e.*${isOfLanes ? `, ${isBlockedSql('e')} blocked` : ''} from (select * from (
    select id, lane, status, topic, key, type, last_error, available_at, failed_at from ${events} scanned
    where ${ofKey}${scan} limit ${String(searchedInState)}) capped limit (select 2147483647)) e),
matching_events as materialized (
  select id, row_number() over (order by ${order}) place from scanned_events
  where ${is} and ($1::text is null or topic = $1) and ($2::text is null or key = $2) and ($3::text is null or type = $3)
    and ($4::text is null or strpos(last_error, $4) > 0))
select jsonb_build_object('matched', (select count(*) from matching_events),
  'more', (select count(*) from scanned_events) >= ${String(searchedInState)},
  'rows', coalesce((select jsonb_agg((select ${eventFactsSql} from ${events} e where e.id = listed.id) order by place)
    from matching_events listed where place > $5::int and place <= $5::int + $6::int), '[]'))`
  return { text, values: [topic, key, type, cause, skip, limit] }
}
