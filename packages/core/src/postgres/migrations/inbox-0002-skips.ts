import { type Names, quoteBody, quoteLiteral } from '../schema/names.ts'
import { secondIdSql } from '../schema/schemas.sql.ts'
import { lockInboxSql } from './lock-inbox.ts'
import type { Migration } from './migration.ts'

/**
 * Lets an inbox find what it skipped, and tell a duplicate from another event.
 *
 * - The indexes have only skipped events, so they stay small. To build them reads the table, and handlers wait for
 *   that. `if not exists` lets an operator build them concurrently first.
 * - `mark_skipped` records the skips of earlier releases. They mark a handled event in its own transaction, and a skipped one
 *   with a statement that has `owned_slots`.
 * - `remember_deleted` runs after `remember_discarded`, with the rights of its owner. `second_id` is that of `storeEventsStatement`.
 * - Every role that may use the schema may read `purged_topics`, so that no replica needs a new grant.
 */
export const inboxSkips: Migration = {
  name: 'inbox-0002',
  statements: (names: Names) => [
    lockInboxSql(names, 'share row exclusive'),
    `create index if not exists skipped on ${names.table('events')} (id) where status = 'published' and failed_at is not null`,
    `create index if not exists skipped_kinds on ${names.table('events')} (topic, coalesce(type, ''))
where status = 'published' and failed_at is not null and last_error is distinct from 'The error text was erased with the content of the event'`,
    `create or replace function ${names.quotedSchema}.mark_skipped() returns trigger
language plpgsql set search_path = pg_catalog, pg_temp as ${quoteBody(`
begin
  update ${names.table('events')} set failed_at = published_at where id = new.id;
  return null;
end
`)}`,
    `create or replace trigger mark_skipped after update of status on ${names.table('events')} for each row
when (new.status = 'published' and new.failed_at is null and strpos(current_query(), 'owned_slots as materialized') > 0)
execute function ${names.quotedSchema}.mark_skipped()`,
    `create table if not exists ${names.quotedSchema}.purged_topics (topic text collate "C" primary key, newest_created_at timestamptz not null, newest_published_at timestamptz)`,
    `grant select on ${names.quotedSchema}.purged_topics to public`,
    `alter table ${names.table('processed_events')} add column if not exists second_id uuid`,
    `create or replace function ${names.quotedSchema}.remember_deleted() returns trigger
language plpgsql security definer set search_path = pg_catalog, pg_temp as ${quoteBody(`
begin
  insert into ${names.quotedSchema}.purged_topics as known
  select topic, max(created_at), max(published_at) from deleted where status = 'published' group by topic order by topic
  on conflict (topic) do update set newest_created_at = greatest(known.newest_created_at, excluded.newest_created_at),
    newest_published_at = greatest(known.newest_published_at, excluded.newest_published_at);
  update ${names.table('processed_events')} p set second_id = discarded.second_id
  from (select event_id, ${secondIdSql} second_id from deleted where status <> 'published') discarded
  where p.consumer = ${quoteLiteral(names.schema)} and p.event_id = discarded.event_id;
  return null;
end
`)}`,
    `create or replace trigger remember_deleted after delete on ${names.table('events')} referencing old table as deleted
for each statement execute function ${names.quotedSchema}.remember_deleted()`,
  ],
}
