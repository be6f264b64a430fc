import type { Statement } from '../../../contract/sql-client.ts'
import { type Names, quoteLiteral } from '../../../postgres/schema/names.ts'
import { isErasedSql } from '../../../postgres/schema/rows.sql.ts'
import type { Cut } from '../read/snapshots.sql.ts'

// No index has the topic of a handled event, so the statements about a whole topic may read the whole inbox.

/** Waits for the running handlers of the topic $1, and keeps further handlers from beginning. Index: `lane`. Locks: its pending events. */
export function lockEventsStatement(names: Names, topic: string): Statement {
  const text = `select count(*) from (select from ${names.table('events')} where topic = $1::text and status in ('pending', 'held') for update) locked`
  return { text, values: [topic] }
}

/**
 * Makes the inbox forget a topic, apart from what operators have discarded or erased. An erased event stays as skipped, so that it keeps
 * its copy out and blocks no key. Two triggers take the deletions for discards and purges, so their traces are deleted too.
 */
export function forgetStatements(names: Names, topic: string): Statement[] {
  const [schema, events] = [names.quotedSchema, names.table('events')]
  const ofTopic = (text: string): Statement => ({ text, values: [topic] })
  return [
    ofTopic(`with deleted as (delete from ${events} e where topic = $1::text and (${isErasedSql}) is not true returning id),
skipped as (update ${events} e set status = 'published', available_at = null, published_at = now(), failed_at = now()
  where topic = $1::text and ${isErasedSql} and status <> 'published')
delete from ${names.table('failures')} where event in (table deleted)`),
    {
      text: `delete from ${names.table('processed_events')} where consumer = ${quoteLiteral(names.schema)} and processed_at = now()`,
      values: [],
    },
    ...['purged_topics', 'covered', 'backfills', 'origins'].map((table) =>
      ofTopic(`delete from ${schema}.${table} where topic = $1::text`),
    ),
  ]
}

/** Stores the ranges of a cut for each of these origins, and answers with the highest row id of the inbox. Locks: the new rows. */
export function recordCutStatement(names: Names, topic: string, origins: readonly string[], cut: Cut): Statement {
  const text = `with recorded as (insert into ${names.quotedSchema}.covered (topic, origin, first_id, last_id, cut_at)
  select $1::text, origin, lower(ids), upper(ids) - 1, $3::timestamptz from unnest($4::text[]) origin, unnest($2::text::int8multirange) ids)
select coalesce((select id from ${names.table('events')} order by id desc limit 1), 0)`
  return { text, values: [topic, cut.ids, cut.at, origins] }
}

export function recordBackfillStatement(
  { quotedSchema }: Names,
  backfill: {
    readonly topic: string
    readonly isFromQuery: boolean
    readonly copied: number
    readonly afterId: string
    readonly follows: readonly string[]
  },
): Statement {
  return {
    text: `insert into ${quotedSchema}.backfills (topic, is_from_query, copied, after_id, follows)
values ($1::text, $2::int = 1, $3::bigint, $4::bigint, nullif($5::text[], '{}'))`,
    values: [backfill.topic, Number(backfill.isFromQuery), backfill.copied, backfill.afterId, backfill.follows],
  }
}

/** Tells the replicas that their copies of rows are outdated. Locks: the row of the settings. */
export function countChangeStatement(names: Names): Statement {
  return { text: `update ${names.table('settings')} set holds_version = holds_version + 1`, values: [] }
}
