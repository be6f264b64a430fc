import { type Names, quoteBody, quoteLiteral } from '../schema/names.ts'
import { inboxStep } from '../schema/schemas.sql.ts'
import { withoutCommitOrderSql } from './0009-commit-order.ts'
import type { Migration } from './migration.ts'

/**
 * Makes an outbox schema the inbox of a consumer. The record of this step marks it as one.
 *
 * The unique event id of a row drops duplicates. An event that is deleted before it was handled leaves its id in
 * `processed_events`, or a duplicate would take effect after later events of its key.
 *
 * - A trigger, so that it also covers `discard` of an earlier version, and a DELETE by hand.
 * - AFTER with a condition, so that it costs the purge of handled events nothing.
 * - With the rights of its owner, so that operators need no other grants than for an outbox.
 */
export const inbox: Migration = {
  name: inboxStep,
  statements: (names: Names) => [
    `create or replace function ${names.quotedSchema}.remember_discarded() returns trigger
language plpgsql security definer set search_path = pg_catalog, pg_temp as ${quoteBody(`
begin
  insert into ${names.table('processed_events')} (consumer, event_id) values (${quoteLiteral(names.schema)}, old.event_id)
  on conflict (consumer, event_id) do update set processed_at = now();
  return null;
end
`)}`,
    `create or replace trigger remember_discarded after delete on ${names.table('events')}
for each row when (old.status <> 'published') execute function ${names.quotedSchema}.remember_discarded()`,
  ],
  again: (names: Names) => [...withoutCommitOrderSql(names), ...inbox.statements(names)],
}
