import type { Statement } from '../../../contract/sql-client.ts'
import { awaitsEffectSql } from '../../../postgres/schema/backfill-marks.sql.ts'
import { type Names, quoteLiteral } from '../../../postgres/schema/names.ts'
import { isErasedSql } from '../../../postgres/schema/rows.sql.ts'

// No index has the topic of a handled event, so the statements about a whole topic may read the whole inbox.

/** Waits for the running handlers of the topic $1, and keeps further handlers from beginning. Index: `lane`. Locks: its pending events. */
export function lockEventsStatement(names: Names, topic: string): Statement {
  const text = `select count(*) from (select from ${names.table('events')} where topic = $1::text and status in ('pending', 'held') for update) locked`
  return { text, values: [topic] }
}

/**
 * Deletes the events of the topic $1, up to the id $2 if that is given, and counts those that were not handled. An erased event stays as
 * skipped, so that it keeps its copy out and blocks no key. Locks: the rows.
 */
export function forgetEventsStatement(names: Names, topic: string, lastId: string | undefined): Statement {
  const events = names.table('events')
  const text = `with deleted as (delete from ${events} e
  where topic = $1::text and (id > $2::bigint) is not true and (${isErasedSql}) is not true returning id, ${awaitsEffectSql} awaits_effect),
skipped as (update ${events} e set status = 'published', available_at = null, published_at = now(), failed_at = now()
  where topic = $1::text and ${isErasedSql} and status <> 'published'),
deleted_failures as (delete from ${names.table('failures')} where event in (select id from deleted))
select count(*) from deleted where awaits_effect`
  return { text, values: [topic, lastId ?? null] }
}

const deleteOfTopic = ({ quotedSchema }: Names, table: string, topic: string): Statement => ({
  text: `delete from ${quotedSchema}.${table} where topic = $1::text`,
  values: [topic],
})

/** Two triggers take the deletions of this transaction for discards and purges, so these statements delete their traces. */
export function forgetTracesStatements(names: Names, topic: string): Statement[] {
  const text = `delete from ${names.table('processed_events')} where consumer = ${quoteLiteral(names.schema)} and processed_at = now()`
  return [{ text, values: [] }, deleteOfTopic(names, 'purged_topics', topic)]
}

/** Makes the inbox forget all else about a topic, apart from what operators have discarded. */
export const forgetRecordStatements = (names: Names, topic: string): Statement[] => [
  ...forgetTracesStatements(names, topic),
  ...['covered', 'backfills', 'origins'].map((table) => deleteOfTopic(names, table, topic)),
]

export function recordBackfillStatement(
  { quotedSchema }: Names,
  backfill: {
    readonly topic: string
    readonly isFromQuery: boolean
    readonly copied: number
    readonly afterId: string
    /** It is null if the backfill has only this topic. */
    readonly follows: readonly string[] | null
  },
): Statement {
  return {
    text: `insert into ${quotedSchema}.backfills (topic, is_from_query, copied, after_id, follows)
values ($1::text, $2::int = 1, $3::bigint, $4::bigint, $5::text[])`,
    values: [backfill.topic, Number(backfill.isFromQuery), backfill.copied, backfill.afterId, backfill.follows],
  }
}

/** Tells the replicas that their copies of rows are outdated. Locks: the row of the settings. */
export function countChangeStatement(names: Names): Statement {
  return { text: `update ${names.table('settings')} set holds_version = holds_version + 1`, values: [] }
}
