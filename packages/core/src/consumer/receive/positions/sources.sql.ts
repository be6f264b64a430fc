import type { ReceiverSource, SourceStart } from '../../../contract/receiver.ts'
import type { Row, Statement } from '../../../contract/sql-client.ts'
import type { Beginning } from '../../../postgres/schema/inbox-record.sql.ts'
import type { Names } from '../../../postgres/schema/names.ts'

/**
 * Records where the consumer began to read a source, unless that is recorded already.
 *
 * Parameters: $1 the broker, $2 the source, $3 and $4 the kind and the time of the start, $5 is 1 for a queue. Locks: the new row.
 *
 * - If replicas have run without recording their sources, they may have read this one. Its beginning is then unknown, unless the
 *   source is evidently new: the inbox has no trace of it, and either its group has read nothing or a later deployment lacked it.
 * - A predecessor's time gets a minute more, because an outbox marks an event as published after the broker has got it.
 */
export function recordSourceStatement(
  names: Names,
  { broker, name }: ReceiverSource,
  start: SourceStart,
  isQueue: boolean,
): Statement {
  const schema = names.quotedSchema
  const text = `with known as (select began from ${schema}.sources where broker = $1::text and name = $2::text),
unnamed as (select since from ${schema}.deployments where sources = 'null'),
decided as (
  select case
    when not (exists (select from ${schema}.record where has_earlier_past) or exists (table unnamed)
      or not exists (select from ${schema}.sources) and exists (select from ${names.table('events')} where came_by is null)) then $3::text
    when $2 in (select topic from ${schema}.received_kinds) or $2 in (select topic from ${schema}.purged_topics) then 'unknown'
    when $3 <> 'position' or exists (select from ${schema}.deployments where since > all (table unnamed)
      and not sources @> jsonb_build_array(jsonb_build_object('broker', $1, 'name', $2))) then $3
    else 'unknown' end began
  where not exists (table known)),
added as (
  insert into ${schema}.sources (broker, name, began, began_at, is_unread_queue)
  select $1, $2, began, case began when 'time' then $4::timestamptz when 'position' then least(now(), $4 + interval '1 minute') end, $5::int = 1
  from decided on conflict do nothing returning began)
select (table added), (coalesce((table known), (table decided)) <> 'unknown'
  and not exists (select from ${schema}.positions where broker = $1 and source = $2))::int,
  (select (count(*) > 1)::int from pg_namespace where starts_with(nspname, 'inbox_'))`
  return {
    text,
    values: [
      broker,
      name,
      start.at,
      start.at === 'oldest' ? null : (start.time?.toISOString() ?? null),
      Number(isQueue),
    ],
  }
}

/** `added` is null if the source was recorded before. */
export function readRecordedSource(rows: readonly Row[]): {
  added: Beginning | null
  isUnread: boolean
  hasOtherInbox: boolean
} {
  return {
    added: rows[0]?.[0] as Beginning | null,
    isUnread: rows[0]?.[1] === '1',
    hasOtherInbox: rows[0]?.[2] === '1',
  }
}

const isUnreadQueueSql = 'broker = $1::text and name = $2::text and is_unread_queue'

/**
 * Moves the beginning of a queue to the present, because another reader still has that queue. It changes no row once a replica has
 * received from the queue. Parameters: $1 the broker, $2 the queue. Locks: the row.
 */
export function postponeSourceStatement({ quotedSchema }: Names, { broker, name }: ReceiverSource): Statement {
  const text = `update ${quotedSchema}.sources set read_from = now(), began_at = now() where ${isUnreadQueueSql} and began = 'position'`
  return { text, values: [broker, name] }
}

/** Records that a replica has received from a queue. Parameters: $1 the broker, $2 the queue. Locks: the row, the first time only. */
export function markQueueReadStatement({ quotedSchema }: Names, { broker, name }: ReceiverSource): Statement {
  return {
    text: `update ${quotedSchema}.sources set is_unread_queue = false where ${isUnreadQueueSql}`,
    values: [broker, name],
  }
}
