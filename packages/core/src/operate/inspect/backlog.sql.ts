import type { Row, Statement } from '../../contract/sql-client.ts'
import { isBlockedSql } from './blocked-keys.sql.ts'
import { holdsSql } from '../actions/pause.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'

/** Most rows to read of one index. A literal in the text, so that it caps the planner's estimate. */
export const lookedAtForBacklog = 2000
const limit = String(lookedAtForBacklog)

/** Retrying events whose first failure is looked up: those with most attempts, which failed first. */
const lookedUp = 100

/** Rows of one index: those that were read, and the planner's estimate of all. */
export interface Sampled {
  readonly rows: number
  readonly estimate: number
}

/** Events that block their keys, at most `lookedAtForBacklog` of them. */
export interface Stops extends Sampled {
  readonly lanes: number
}

/** Figures that cost the same however large the backlog is, and however many rows vacuum has yet to remove. */
export interface OutboxVitals {
  readonly held: Stops
  readonly retried: Stops
  /** Paused keys that have pending or held events. */
  readonly heldLanes: number
  readonly oldestStopSeconds: number | null
  readonly inFlight: number
  readonly relaysAlive: number
  readonly oldestTransactionSeconds: number | null
}

/** Unpublished events. */
export interface BacklogFacts {
  /** Pending and held events in the order of their lanes, at most `lookedAtForBacklog`. */
  readonly line: Sampled & { readonly stopped: number; readonly moving: number }
  /** Scheduled and retrying events, at most `lookedAtForBacklog`. */
  readonly later: Sampled & { readonly scheduled: number }
  /** Failed and held events, at most `lookedAtForBacklog`. */
  readonly ended: Sampled & { readonly failed: number }
  readonly oldestPendingSeconds: number | null
  /** The same without events that an operator has paused, and those behind them. */
  readonly oldestUnpausedSeconds: number | null
}

/**
 * Selects the relay whose process samples the backlog: the oldest live relay whose state says that its process samples.
 *
 * No parameters. Reads all of `relays`. Locks: none. Because leases decide, there is one such relay at any time, another one
 * replaces it when it dies, and no session state is needed.
 */
export function samplingRelayStatement(names: Names): Statement {
  return {
    text: `select id from ${names.table('relays')} where expires_at > clock_timestamp() and state @> '{"samples": true}' order by started_at, id limit 1`,
    values: [],
  }
}

/**
 * Counts blocked keys and live relays, and finds the oldest transaction, which keeps vacuum from removing dead rows.
 *
 * No parameters. Indexes: `held` and `retried`, at most 2,000 entries of each in its order; 100 look-ups in `failures`; one
 * probe of `lane` for each paused key. Reads `relays`, `holds` and the sessions of the server. Locks: none.
 *
 * - Both indexes have only events that block their keys. So any number of failed or scheduled events costs nothing.
 * - A role sees the transactions of other roles only with `pg_read_all_stats`.
 */
export function vitalsStatement(names: Names): Statement {
  const events = names.table('events')
  const text = `with held_events as materialized (
  select lane, failed_at from ${events} held where status = 'held' order by failed_at limit ${limit}),
retrying_events as materialized (
  select id, lane, attempts, requeues from ${events} retried where status = 'pending' and available_at is not null order by available_at, id limit ${limit}),
paused_lanes as materialized (
  select h.lane, h.held_at from ${names.table('holds')} h where h.lane is not null and exists (
    select 1 from ${events} paused where paused.status in ('pending', 'held') and (paused.lane, paused.id) >= (h.lane, 0) and paused.lane <= h.lane)),
blocked_since as materialized (
  select min(failed_at) at from held_events
  union all select min(held_at) from paused_lanes
  union all select min(held_at) from ${names.table('holds')} where topic is not null
  union all select min(first_failure.at) from (select id, requeues from retrying_events order by attempts desc limit ${String(lookedUp)}) e
    cross join lateral (select f.at from ${names.table('failures')} f where f.event = e.id and f.requeues = e.requeues order by f.at limit 1) first_failure),
live_relays as materialized (select state from ${names.table('relays')} where expires_at > clock_timestamp()),
transactions as materialized (
  select xact_start began_at from pg_catalog.pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()
    and (backend_xid is not null or backend_xmin is not null) and backend_type not in ('autovacuum worker', 'walsender')
  union all select prepared from pg_catalog.pg_prepared_xacts where database = current_database())
select jsonb_build_object(
  'held', (select jsonb_build_object('rows', count(*), 'lanes', count(distinct lane), 'estimate', ${estimateSql(names, 'held')}) from held_events),
  'retried', (select jsonb_build_object('rows', count(*), 'lanes', count(distinct lane), 'estimate', ${estimateSql(names, 'retried')}) from retrying_events),
  'heldLanes', (select count(*) from paused_lanes),
  'oldestStopSeconds', (select ${secondsSince('min(at)')} from blocked_since having min(at) is not null),
  'inFlight', (select coalesce(sum((state ->> 'eventsInFlight')::float8), 0) from live_relays),
  'relaysAlive', (select count(*) from live_relays),
  'oldestTransactionSeconds', (select ${secondsSince('min(began_at)')} from transactions having min(began_at) is not null))`
  return { text, values: [] }
}

/**
 * Counts pending, scheduled and failed events, and finds the oldest pending one.
 *
 * No parameters. Indexes: `lane`, `waiting` and `failed`, at most 2,000 entries of each in its order; the first 1,000 of
 * `arrival`. Reads `holds`. Locks: none.
 *
 * - The limit is on rows that are read, so the statement takes as long with ten million events as with ten thousand.
 * - Lanes are hashes, so the first 2,000 rows in their order are a random sample. If there are more, the share of blocked
 *   events in the sample stands for all.
 * - The total is then the planner's estimate of each partial index, as old as the last vacuum or analyze of the table.
 * - Entries of published and purged rows cost a read each until vacuum removes them. An old snapshot of another session
 *   delays that.
 */
export function backlogStatement(names: Names): Statement {
  const events = names.table('events')
  const text = `with pauses as materialized (${holdsSql(names)}),
unpublished_events as materialized (
  select e.id, e.lane, e.topic, e.status, e.available_at, e.ready_at, ${isBlockedSql('e')} blocked
  from (select * from (
    select lane, id, topic, status, available_at, ready_at from ${events} unpublished
    where status in ('pending', 'held') order by lane, id limit ${limit}) capped limit (select 2147483647)) e),
waiting_events as materialized (
  select * from (
    select status from ${events} waiting where available_at is not null order by available_at, id limit ${limit}) capped limit (select 2147483647)),
ended_events as materialized (
  select * from (
    select status from ${events} ended where status in ('failed', 'held') order by failed_at limit ${limit}) capped limit (select 2147483647)),
pending_since as materialized (
  select ready_at, coalesce(bool_or(topic = any((select topics from pauses)::text[])) over (partition by lane order by id)
    or lane = any((select lanes from pauses)::bigint[]), false) paused from (
  select id, lane, topic, ready_at from unpublished_events where status = 'pending'
  union all
  select * from (select * from (
    select id, lane, topic, ready_at from ${events} oldest where (status = 'pending') is true order by xid, id limit 1000) capped limit (select 1000)) earliest) seen)
select jsonb_build_object(
  'line', (select jsonb_build_object('rows', count(*), 'estimate', ${estimateSql(names, 'lane')},
    'stopped', count(*) filter (where blocked and status = 'pending' and available_at is null),
    'moving', count(*) filter (where not blocked and status = 'pending' and available_at is null)) from unpublished_events),
  'later', (select jsonb_build_object('rows', count(*), 'estimate', ${estimateSql(names, 'waiting')},
    'scheduled', count(*) filter (where status = 'scheduled')) from waiting_events),
  'ended', (select jsonb_build_object('rows', count(*), 'estimate', ${estimateSql(names, 'failed')},
    'failed', count(*) filter (where status = 'failed')) from ended_events),
  'oldestPendingSeconds', (select ${secondsSince('min(ready_at)')} from pending_since having min(ready_at) is not null),
  'oldestUnpausedSeconds', (select ${secondsSince('min(ready_at)')} from pending_since where not paused having min(ready_at) is not null))`
  return { text, values: [] }
}

export function readVitals(rows: readonly Row[]): OutboxVitals {
  return JSON.parse(rows[0]?.[0] as string) as OutboxVitals
}

export function readBacklogFacts(rows: readonly Row[]): BacklogFacts {
  return JSON.parse(rows[0]?.[0] as string) as BacklogFacts
}

function secondsSince(at: string): string {
  return `greatest(0, extract(epoch from clock_timestamp()) - extract(epoch from (${at})))::float8`
}

/** The planner's estimate of the entries in an index of the outbox. */
function estimateSql(names: Names, index: string): string {
  return `(select reltuples::float8 from pg_catalog.pg_class where relname = '${index}' and relkind = 'i' and relnamespace = '${names.quotedSchema.replaceAll("'", "''")}'::regnamespace)`
}
