import type { Statement } from '../../../contract/sql-client.ts'
import { awaitsEffectSql } from '../../../postgres/schema/backfill-marks.sql.ts'
import type { Names } from '../../../postgres/schema/names.ts'
import { isErasedSql, isSkippedSql } from '../../../postgres/schema/rows.sql.ts'
import { type CopiedSource, retainedSql } from '../read/copies.sql.ts'

/** Answers whether an event of the topic $1 has taken effect, or may have. Locks: none. */
export function hasEffectsStatement(names: Names, topic: string): Statement {
  const text = `select exists (select from ${names.quotedSchema}.purged_topics where topic = $1::text)
  or exists (select from ${names.table('events')} e where topic = $1::text and status = 'published' and not ${isSkippedSql})`
  return { text, values: [topic] }
}

/** Answers whether this role may read the events of the inbox $1, and whether it may read its list of topics. Reads the catalog. */
export function mayReadStatement({ schema }: Names): Statement {
  const may = (table: string): string => `has_schema_privilege(n.oid, 'usage') and exists (select from pg_class
    where relnamespace = n.oid and relname = '${table}' and has_table_privilege(oid, 'select'))`
  const text = `select ${may('events')} and ${may('purged_topics')}, ${may('received_kinds')} from pg_namespace n where nspname = $1::text`
  return { text, values: [schema] }
}

/** Answers whether the inbox has ever stored an event of the topic $1. Index: primary key. Locks: none. */
export function hasReceivedStatement({ quotedSchema }: Names, topic: string): Statement {
  return { text: `select exists (select from ${quotedSchema}.received_kinds where topic = $1::text)`, values: [topic] }
}

/** Counts the unhandled events of the topic $1, and answers whether its last backfill came from a query. Locks: none. */
export function topicStateStatement(names: Names, topic: string): Statement {
  const text = `select (select count(*) from ${names.table('events')} e where topic = $1::text and ${awaitsEffectSql}),
  (select is_from_query from ${names.quotedSchema}.backfills where topic = $1::text)`
  return { text, values: [topic] }
}

/** Counts the erased events of a backfill. No parameters. It reads the whole outbox. */
export function countErasedStatement(names: Names, source: CopiedSource): Statement {
  return { text: `select count(*) from ${retainedSql(names, source)} and ${isErasedSql}`, values: [] }
}

/** Reads the id and the creation of the outbox's first row in seconds, or 1 and the present time. Index: primary key. */
export function firstRowStatement(names: Names): Statement {
  const text = `select coalesce(id, 1), extract(epoch from coalesce(created_at, now())) from (select) always
left join (select id, created_at from ${names.table('events')} order by id limit 1) first on true`
  return { text, values: [] }
}

/** Answers whether the outbox has an event of the topic $1, and whether it has any event. It may read the whole outbox. */
export function hasTopicStatement(names: Names, topic: string): Statement {
  const events = names.table('events')
  return {
    text: `select exists (select from ${events} where topic = $1::text), exists (table ${events})`,
    values: [topic],
  }
}
