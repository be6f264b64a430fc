import type { Statement } from '../../contract/sql-client.ts'
import { type Names, statementName } from '../../postgres/schema/names.ts'
import { updateEventsSql } from '../../postgres/schema/events.sql.ts'

/** Most events that one call makes ready. */
const maxDue = 1000

/** Due times from this many ms ago on. Null is all. Older ones may be dead rows that an old snapshot pins. */
const dueFromSql = (withinMs: string): string =>
  `(available_at, id) >= ((select coalesce(now() - ${withinMs}::float8 * interval '1 ms', '-infinity')), 0)`

/** Ms until the next event is due, or null. Index: `waiting`. */
export function nextDueSql(names: Names, withinMs: string): string {
  return `(select (date_part('epoch', available_at) - date_part('epoch', clock_timestamp())) * 1000 from ${names.table('events')} waiting
      where available_at is not null and ${dueFromSql(withinMs)} order by available_at, id limit 1)`
}

/**
 * Makes events ready whose time has come: scheduled ones, and retrying ones whose backoff has ended. If it changed `$1`
 * rows, more may be due: repeat it immediately.
 *
 * Parameters: $1 rows (at most 1,000), $2 how many ms to look back or null. Indexes: `waiting`, then the primary key. Locks: the rows that it changes, skipping
 * locked ones, which a later call changes.
 *
 * - No other statement decides by a clock whether an event may be published.
 * - The new `xid` makes the next poll return them.
 * - The ids go through an array. The planner expects a tenth of the table from a join, and may hash all of it.
 */
export function dueStatement(names: Names): (dueWithinMs?: number) => Statement {
  const events = names.table('events')
  const text = `with due_events as materialized (
  select id from (
    select id from ${events} where available_at <= now() and ${dueFromSql('$2')}
    order by available_at, id limit ${String(maxDue)} for update skip locked) locked
  limit (select $1::int))
${updateEventsSql(names)} status = 'pending', available_at = null, xid = pg_current_xact_id(),
  ready_at = case when e.status = 'scheduled' then e.available_at else e.ready_at end
where e.id = any(array(select id from due_events))`
  const name = statementName('due', text)
  return (dueWithinMs) => ({ name, text, values: [maxDue, dueWithinMs ?? null] })
}
