import type { Statement } from '../../../contract/sql-client.ts'
import { type Names, quoteLiteral } from '../../../postgres/schema/names.ts'
import { isEventSql, trialType, unreadableTopic } from '../../../postgres/schema/rows.sql.ts'

/** Stores a trial row with the copies $1, and answers with its id. Locks: the new row. */
export function offerTrialStatement(names: Names, copies: string): Statement {
  const text = `insert into ${names.table('events')} (topic, type, payload, came_by)
values ('${unreadableTopic}', '${trialType}', convert_to($1::text, 'UTF8'), 'backfill') returning id`
  return { text, values: [copies] }
}

/** Lists the trial rows among $1 that a replica has answered, each with its problem. Index: primary key. Locks: none. */
export function answersStatement(names: Names, ids: readonly string[]): Statement {
  const text = `select id, last_error from ${names.table('events')} where id = any($1::bigint[]) and status <> 'pending'`
  return { text, values: [ids] }
}

/** Deletes trial rows, and what two triggers make of that. Index: primary key. Locks: the rows. */
export function endTrialStatements(names: Names, ids: readonly string[]): Statement[] {
  const traces = `with discards as (delete from ${names.table('processed_events')} where consumer = ${quoteLiteral(names.schema)} and processed_at = now())
delete from ${names.quotedSchema}.purged_topics where not (${isEventSql})`
  return [
    { text: `delete from ${names.table('events')} where id = any($1::bigint[])`, values: [ids] },
    { text: traces, values: [] },
  ]
}
