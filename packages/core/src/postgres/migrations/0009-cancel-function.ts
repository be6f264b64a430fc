import { type Names, quoteBody, quoteLiteral } from '../schema/names.ts'
import { giveToOwnerOfEventsSql } from './migration.ts'

/**
 * Creates or repairs the function that deletes a scheduled event. It is a part of the step `0009-commit-order`, and a later step adds statements.
 *
 * Index: the one on `event_id`. Locks: the row, which a relay then leaves scheduled until the transaction has ended.
 *
 * - If a relay has just made the event pending, the delete waits for that, and then finds no scheduled row.
 * - It has the rights of the table's owner, because a writer may not delete events. So it checks itself that the role of the session may
 *   write events, and no writer needs a new grant. `current_user` cannot serve for that, because it is the function's owner here.
 */
export function cancelFunctionSql(names: Names, beforeDelete = ''): readonly string[] {
  const events = names.table('events')
  return [
    `create or replace function ${names.quotedSchema}.cancel(event_id uuid) returns boolean language plpgsql security definer
set search_path = pg_catalog, pg_temp set enable_seqscan = off as ${quoteBody(`
declare
  caller name := coalesce(nullif(current_setting('role'), 'none'), session_user);
begin
  if not has_any_column_privilege(caller, ${quoteLiteral(events)}, 'insert') then
    raise insufficient_privilege using
      message = format('The role %I may not cancel events. Grant it insert on %s, as for enqueue.', caller, ${quoteLiteral(events)});
  end if;
${beforeDelete}  delete from ${events} e where e.event_id = $1 and (e.status = 'scheduled') is true;
  return found;
end
`)}`,
    giveToOwnerOfEventsSql(names, `${names.quotedSchema}.cancel`),
  ]
}
