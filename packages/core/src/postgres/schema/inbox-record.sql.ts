import type { Row, Statement } from '../../contract/sql-client.ts'
import { type Names, quoteLiteral } from './names.ts'

// An inbox keeps a record of its own history in five small tables, which no purge touches:
//
//   record          One row: since when the record exists, whether replicas ran before that, and the last row id of that time.
//   sources         Each topic, stream or queue that a replica has read, and where reading began.
//   positions       How far the messages of each partition or stream are stored, and in which of them Inorder has left its mark.
//   deployments     Each combination of handlers and sources that replicas have had, from when until when.
//   received_kinds  Each topic and type that the inbox has stored, and when first. The empty type stands for none.

/** The migration step that creates the record. It is optional, so every reader must work without it. */
export const recordStep = 'inbox-0004'

/**
 * Where a consumer began to read a source. With `time` and `position`, older messages than `began_at` were never meant for it.
 *
 * oldest: at the oldest message that the broker had.
 * time: at the time of its option `startAt`.
 * position: wherever an existing group or a queue stood. Another program may have applied the older messages. If `began_at` is later
 *   than `read_from`, someone else has moved the group forward at that time.
 * unknown: a replica of an earlier release may have read the source before, so nobody knows.
 */
export type Beginning = 'oldest' | 'time' | 'position' | 'unknown'

/** The column `came_by` of an event that was stored late. It is null for an event that the broker delivered in the usual way. */
export type CameBy = 'replay' | 'repair'

/** Whether the inbox has its record, and whether a role may read all of it and write the tables `sources` and `positions`. */
export type RecordAccess = 'missing' | 'read-only' | 'writable'

/** Parameters: $1 the schema, $2 the role or null for the current role. It reads only the catalog. Locks: none. */
export function recordAccessStatement(names: Names, role: string | null = null): Statement {
  const checked = 'coalesce($2::name, current_user)'
  const may = (privilege: string): string => `has_table_privilege(${checked}, c.oid, '${privilege}')`
  const text = `with tables as (
  select relname, is_written, case when is_written then ${may('select')} and ${may('insert')} and ${may('update')}
    else has_any_column_privilege(${checked}, c.oid, 'select') end is_granted
  from pg_class c join pg_namespace n on n.oid = c.relnamespace, lateral (select relname in ('sources', 'positions')) written(is_written)
  where n.nspname = $1::text and relname in ('sources', 'positions', 'record', 'deployments', 'received_kinds'))
select case when count(*) filter (where is_written) < 2 then 'missing' when bool_and(is_granted) then 'writable' else 'read-only' end,
  format('grant select, insert, update on %1$I.sources, %1$I.positions to %2$I', $1::text, ${checked}),
  'grant select on ' || string_agg(format('%I.%I', $1::text, relname), ', ' order by relname) filter (where not is_written and not is_granted)
    || format(' to %I', ${checked})
from tables`
  return { text, values: [names.schema, role] }
}

/** `grants` are the statements that make the record writable. */
export function readRecordAccess(rows: readonly Row[]): { access: RecordAccess; grants: string[] } {
  const [access, ...grants] = rows[0] ?? []
  return { access: access as RecordAccess, grants: grants.filter((grant) => typeof grant === 'string') }
}

/** The key of the advisory lock that all inserts into an inbox share, and that a transaction which moves events takes alone. */
export function storeLockSql(names: Names): string {
  return `hashtextextended(${quoteLiteral(`inorder:${names.schema}`)}, 21)`
}
