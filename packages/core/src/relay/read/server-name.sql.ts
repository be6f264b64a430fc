import type { Row } from '../../contract/sql-client.ts'
import { type Names, quoteLiteral } from '../../postgres/schema/names.ts'

/**
 * Tells one database from another behind the same address. A server loses its statistics in a crash, so their start counts too.
 *
 * `pg_is_in_recovery` is a volatile function, so Pgpool-II sends every statement with this expression to the primary.
 */
export const databaseSql = `concat_ws(' ', case when pg_is_in_recovery() then 'standby' end, extract(epoch from pg_postmaster_start_time()),
    extract(epoch from pg_stat_get_bgwriter_stat_reset_time()), current_database())`

export function isStandby(name: string): boolean {
  return name.startsWith('standby ')
}

/** Tells one table of events from another behind the same address: by its database, and by its number, which a restore changes. */
export function serverSql(names: Names): string {
  return `concat_ws(' ', ${databaseSql}, ${quoteLiteral(names.table('events'))}::regclass::oid)`
}

/** Adds a row of nulls to an answer that comes from another server than the expected one. */
export function otherServerSql(names: Names, expected: string, columns: number): string {
  return `union all select ${nullsSql(columns)} where ${serverSql(names)} <> (select ${expected}::text)`
}

export function isOtherServer(rows: readonly Row[]): boolean {
  return rows.some(([first]) => first === null)
}

export function nullsSql(columns: number): string {
  return Array.from({ length: columns }, () => 'null').join(', ')
}
