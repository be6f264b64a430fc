import type { Row, Statement } from '../../contract/sql-client.ts'
import { onPrimarySql } from '../../postgres/connection/session.sql.ts'
import {
  hasDecodedIdSql,
  hasKnownIdSql,
  isEventSql,
  isUnreadableSql,
  mayBeReadAgainSql,
} from '../../postgres/schema/rows.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'

/**
 * Counts unreadable messages up to $1. The answer is -1 if the inbox has ever had an event.
 *
 * It scans the table up to the first event. Locks: none.
 */
export function countOnlyUnreadableStatement(names: Names, limit: number): Statement {
  const has = (table: string): string => `exists (select from ${table} where ${isEventSql})`
  const text = `select case when ${has(`${names.quotedSchema}.purged_topics`)} or ${has(names.table('events'))} then -1
  else (select count(*) from (select from ${names.table('events')} where ${isUnreadableSql} limit $1::int) kept) end, ${onPrimarySql}`
  return { text, values: [limit] }
}

/** What a look for unreadable messages has found, and how far it saw. */
export interface UnreadableLook {
  readonly found: readonly { readonly id: string; readonly bytes: number }[]
  readonly snapshot: string
  readonly at: string
}

/**
 * Lists the unreadable messages that were stored or requeued since the last look, in their order.
 *
 * Parameters: $1 the snapshot and $2 the time of that look. Indexes: `arrival` and `failed`, their newest entries. Locks: none.
 *
 * It continues from a snapshot and not from an id, because ids become visible out of order.
 */
export function newUnreadableStatement(names: Names, last: UnreadableLook | undefined): Statement {
  const rows = `select id, coalesce(octet_length(payload), 0) bytes from ${names.table('events')} where ${mayBeReadAgainSql}
    and (xid >= pg_snapshot_xmax($1::text::pg_snapshot) or xid = any(array(select pg_snapshot_xip($1::text::pg_snapshot))))`
  const text = `select jsonb_build_object('snapshot', pg_current_snapshot()::text, 'at', now(),
  'found', coalesce(jsonb_agg(jsonb_build_object('id', id::text, 'bytes', bytes) order by id), '[]')), ${onPrimarySql} from (
  ${rows} and (status = 'pending') is true
  union all ${rows} and status in ('failed', 'held') and failed_at >= $2::text::timestamptz - interval '1 min') unreadable`
  return { text, values: [last?.snapshot ?? '1:1:', last?.at ?? '-infinity'] }
}

export function readUnreadableLook(rows: readonly Row[]): UnreadableLook {
  return JSON.parse(rows[0]?.[0] as string) as UnreadableLook
}

export interface UnreadableRow {
  readonly id: string
  /** `raw` of the message. */
  readonly json: string
  readonly problem: string
  /** The message is held because it has the id of another event. */
  readonly hasKnownId: boolean
}

/** Reads the rows $1, unless they are erased or cut. Index: primary key. Locks: none. */
export function unreadableRowsStatement(names: Names, ids: readonly string[]): Statement {
  const text = `select id, payload, headers ->> 'problem', ${hasKnownIdSql}::int, ${onPrimarySql} from ${names.table('events')}
where id = any($1::bigint[]) and octet_length(payload) > 0 and content_type = 'application/json' order by id`
  return { text, values: [ids] }
}

export function readUnreadableRows(rows: readonly Row[]): UnreadableRow[] {
  return rows.map(([id, payload, problem, knownId]) => ({
    id: id as string,
    json: Buffer.from(payload as Uint8Array).toString(),
    problem: problem as string,
    hasKnownId: knownId === '1',
  }))
}

/** Gives row $1 the headers $2, and the error $3 if it has one already. An erased row stays as it is. Index: primary key. Locks: the row. */
export function changeReasonStatement(names: Names, id: string, headers: string, error: string | null): Statement {
  const text = `update ${names.table('events')} set headers = $2::text::jsonb, last_error = case when last_error is not null then $3::text end
where id = $1::bigint and octet_length(payload) > 0`
  return { text, values: [id, headers, error] }
}

/**
 * Deletes the rows $1 with their failures. It keeps a row that another replica has just marked with a known id from `decode`, because
 * that mark has kept its event from being stored. Indexes: the primary keys. Locks: the rows.
 */
export function deleteUnreadableStatement(names: Names, ids: readonly string[]): Statement {
  const text = `with deleted as (delete from ${names.table('events')} where id = any($1::bigint[]) and not ${hasDecodedIdSql} returning id)
delete from ${names.table('failures')} where event = any(array(select id from deleted))`
  return { text, values: [ids] }
}
