import type { Row, Statement } from '../../../contract/sql-client.ts'
import { backfillHeader, coverageSql } from '../../../postgres/schema/backfill-marks.sql.ts'
import type { Names } from '../../../postgres/schema/names.ts'
import { isErasedSql, isSkippedSql } from '../../../postgres/schema/rows.sql.ts'

/** Where an inbox stood just before the snapshots. Every event that they do not see gets a higher id there, and is handled at a later time. */
export interface BeforeSnapshots {
  readonly lastId: string
  readonly time: string
}

/** Reads `BeforeSnapshots`. No parameters. Index: primary key. Locks: none. */
export function beforeSnapshotsStatement(names: Names): Statement {
  const text = `select jsonb_build_object('time', statement_timestamp(),
  'lastId', coalesce((select id from ${names.table('events')} order by id desc limit 1), 0)::text)`
  return { text, values: [] }
}

/** Has a row if the inbox has purged an event of the topic $1 that it has handled since the time $2. Locks: none. */
export function purgedSinceStatement({ quotedSchema }: Names, topic: string, { time }: BeforeSnapshots): Statement {
  const text = `select 1 from ${quotedSchema}.purged_topics where topic = $1::text and newest_published_at >= $2::timestamptz`
  return { text, values: [topic, time] }
}

/** The rows of a topic that the inbox has stored between the snapshots and the copies. */
export interface LaterRows {
  readonly topic: string
  readonly afterId: string
  readonly lastId: string
}

const isLaterSql = 'e.id > $2::bigint and e.id <= $3::bigint and e.topic = $1::text'
const valuesOf = ({ topic, afterId, lastId }: LaterRows): string[] => [topic, afterId, lastId]

/**
 * Deletes the later rows that the new ranges cover, and makes the others pending, because the reset takes their effects back. A handled
 * event becomes a copy that repeats the past. A dead letter gets new attempts, because the wrong table may have made it fail.
 *
 * Parameters: $1 to $3 as in `LaterRows`. Index: primary key. Locks: the rows.
 */
export function keepLaterStatement(names: Names, rows: LaterRows): Statement {
  const events = names.table('events')
  const text = `with later as materialized (
  select id, status, ${isSkippedSql} is_skipped, case when outbox_id is null then 'certain' else ${coverageSql(names, 'e')} end coverage
  from ${events} e where ${isLaterSql} and (${isErasedSql}) is not true),
deleted as (delete from ${events} where id = any(array(select id from later where coverage = 'certain')) returning id, status),
deleted_failures as (delete from ${names.table('failures')} where event in (select id from deleted)),
reopened as (update ${events} e set status = 'pending', attempts = 0, available_at = null, failed_at = null, published_at = null,
    came_by = case when e.status = 'published' then 'backfill' else came_by end,
    headers = case when e.status = 'published' then headers || '{"${backfillHeader}": "again"}' else headers end
  where id = any(array(select id from later where coverage is null and status <> 'scheduled' and not is_skipped)))
select count(*) filter (where coverage is null and status = 'published' and not is_skipped),
  (select count(*) from deleted where status <> 'published'), count(*) filter (where coverage = 'possible') from later`
  return { text, values: valuesOf(rows) }
}

export function readKeptLater([row]: readonly Row[]): { repeated: number; replaced: number; doubtful: number } {
  return { repeated: Number(row?.[0]), replaced: Number(row?.[1]), doubtful: Number(row?.[2]) }
}

/** Puts the later rows behind the copies, in their order. Parameters, index and locks: as above. */
export function moveLaterStatement(names: Names, rows: LaterRows): Statement {
  const ids = `select id from ${names.table('events')} e where ${isLaterSql} order by id`
  return { text: `select ${names.quotedSchema}.move_to_end(array(${ids}))`, values: valuesOf(rows) }
}
