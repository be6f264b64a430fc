import type { Statement } from '../../../contract/sql-client.ts'
import { type Names, quoteLiteral } from '../../../postgres/schema/names.ts'
import { isErasedSql } from '../../../postgres/schema/rows.sql.ts'
import { type Copy, listsOf } from '../read/copies.sql.ts'
import type { Cut } from '../read/snapshots.sql.ts'

/** Stores the ranges of a cut for each of these origins, and answers with the highest row id of the inbox. Locks: the new rows. */
export function recordCutStatement(names: Names, topic: string, origins: readonly string[], cut: Cut): Statement {
  const text = `with recorded as (insert into ${names.quotedSchema}.covered (topic, origin, first_id, last_id, cut_at)
  select $1::text, origin, lower(ids), upper(ids) - 1, $3::timestamptz from unnest($4::text[]) origin, unnest($2::text::int8multirange) ids)
select coalesce((select id from ${names.table('events')} order by id desc limit 1), 0)`
  return { text, values: [topic, cut.ids, cut.at, origins] }
}

/** Finds a key for which two outboxes have returned a row of the same type. Parameters: $1 the topic, $2 the id before the copies. */
export function doubledKeyStatement(names: Names, topic: string, afterId: string): Statement {
  const text = `select key from ${names.table('events')} where topic = $1::text and id > $2::bigint
group by key, type having min(origin) <> max(origin) limit 1`
  return { text, values: [topic, afterId] }
}

/** Merges the copies of a key from several outboxes by their times, and keeps the order of each outbox. Parameters: as above. */
export function mergeKeysStatement(names: Names, topic: string, afterId: string): Statement {
  const text = `select ${names.quotedSchema}.move_to_end(array(select id from (
  select id, min(origin) over (partition by key) <> max(origin) over (partition by key) is_shared,
    max(created_at) over (partition by key, origin order by id) place
  from ${names.table('events')} where topic = $1::text and id > $2::bigint and key is not null) copies where is_shared order by place, id))`
  return { text, values: [topic, afterId] }
}

/** After `forgetRecordStatements`, answers whether operators have discarded any event of the inbox, or have erased one of the topic $1. Locks: none. */
export function hasRemovedStatement(names: Names, topic: string): Statement {
  const text = `select exists (select from ${names.table('processed_events')} where consumer = ${quoteLiteral(names.schema)})
  or exists (select from ${names.table('events')} e where topic = $1::text and ${isErasedSql})`
  return { text, values: [topic] }
}

/**
 * Stores events of the outbox in their order. It stores none of them if the inbox already has one of their event ids.
 *
 * Parameters: $1 the topic, $2 to $9 the columns of `openStatement`, $10 the origin. Index: the unique index on `event_id`. Locks: the new rows.
 */
export function storeUnknownStatement(names: Names, topic: string, origin: string, copies: readonly Copy[]): Statement {
  const events = names.table('events')
  const text = `insert into ${events} (key, type, payload, content_type, headers, created_at, event_id, outbox_id, topic, came_by, offered_at, origin)
select *, $1::text, 'backfill', 'infinity', $10::text
from unnest($2::text[], $3::text[], $4::bytea[], $5::text[], $6::text[]::jsonb[], $7::timestamptz[], $8::uuid[], $9::bigint[])
where not exists (select from ${events} where event_id = any(array(select unnest($8::uuid[]))) offset 0)`
  const lists = listsOf(copies, [
    'key',
    'type',
    'payload',
    'contentType',
    'headers',
    'createdAt',
    'eventId',
    'outboxId',
  ])
  return { text, values: [topic, ...lists, origin] }
}

/** Where a page of a query stands in its backfill. */
export interface PageOfQuery {
  readonly topic: string
  readonly origin: string
  readonly idStart: string
  /** How many rows came before the page. */
  readonly before: number
  readonly createdAt: string
}

/**
 * Stores the rows of a query as events, in their order. They cannot be duplicates, so this has none of the lookups of a receiver's statement.
 *
 * Parameters: $1 to $4 and $9 as in `PageOfQuery`, $5 to $8 the keys, types, payloads and headers. Locks: the new rows.
 */
export function storeRowsStatement(names: Names, page: PageOfQuery, copies: readonly Copy[]): Statement {
  const text = `insert into ${names.table('events')} (event_id, topic, key, type, payload, headers, created_at, came_by, origin)
select ($2::text || lpad(to_hex($3::bigint + position), 8, '0'))::uuid, $1::text, key, type, convert_to(payload, 'UTF8'), headers::jsonb, $4::timestamptz, 'backfill', $9::text
from rows from (${[5, 6, 7, 8].map((list) => `json_array_elements_text($${String(list)}::text::json)`).join(', ')})
  with ordinality listed(key, type, payload, headers, position)`
  const lists = listsOf(copies, ['key', 'type', 'payload', 'headers']).map((list) => JSON.stringify(list))
  return { text, values: [page.topic, page.idStart, page.before, page.createdAt, ...lists, page.origin] }
}
