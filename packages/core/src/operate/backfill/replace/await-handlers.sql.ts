import type { Statement } from '../../../contract/sql-client.ts'
import { isBackfilledSql } from '../../../postgres/schema/backfill-marks.sql.ts'
import type { Names } from '../../../postgres/schema/names.ts'
import { isSkippedSql, rowSets } from '../../../postgres/schema/rows.sql.ts'
import { needsPersonSql } from '../../../postgres/schema/waits.sql.ts'
import type { Backfill } from '../backfill-parts.ts'

/**
 * Lists those of the keys $3 that cannot continue without a person: they are paused, their origin waits for its past, or their first
 * event is held or has no handler. Parameters: $1 the topic, $2 the origin. Index: `lane`, one entry for each key. Locks: none.
 */
export function stoppedKeysStatement(
  { inbox: { names }, topic, origin }: Backfill,
  keys: readonly unknown[],
): Statement {
  const text = `select key from (select key, hashtextextended($1::text || chr(31) || key, 0) lane from unnest($3::text[]) key) given
where exists (select from ${names.table('holds')} h where h.topic = $1::text or h.lane = given.lane)
  or exists (select from ${names.quotedSchema}.starts s where s.topic = $1::text and s.origin = $2::text and s.waits
    and not ${isBackfilledSql(names, 's.topic', 's.origin')})
  or exists (select from (select * from ${names.table('events')} e
    where ${rowSets.unpublished.where} and (e.lane, e.id) >= (given.lane, 0) and e.lane <= given.lane order by e.lane, e.id limit 1) e
    where e.status = 'held' or ${needsPersonSql(names)})`
  return { text, values: [topic, origin, keys] }
}

/**
 * Answers how many ms ago a handler last began an event that it has finished, of the topic $1 and created up to the time $2. It looks
 * back for $3 ms, and otherwise answers with null. Index: `published`. Locks: none.
 */
export function lastProgressStatement(names: Names, topic: string, createdUntil: Date, withinMs: number): Statement {
  const text = `select extract(epoch from clock_timestamp() - max(published_at)) * 1000 from ${names.table('events')} e
where ${rowSets.published.where} and published_at > statement_timestamp() - $3::float8 * interval '1 ms'
  and topic = $1::text and created_at <= $2::timestamptz and not ${isSkippedSql}`
  return { text, values: [topic, createdUntil.toISOString(), withinMs] }
}
