import type { Row, Statement } from '../../contract/sql-client.ts'
import type { TableName } from '../../postgres/schema/names.ts'
import { relayAccesses } from '../start/schema-access.sql.ts'

/**
 * Lists the tables of this database for which a relay would wait. A lock that is not granted yet counts, because later
 * statements queue behind it.
 *
 * Parameters: $1 names of the tables that a relay reads, $2 of those that it changes. Reads `pg_locks` and the catalog.
 * Locks: none.
 */
export function lockedTablesStatement(): Statement {
  const read = relayAccesses({ retainPublishedMs: 0 })
  const changed = read.filter(({ privileges }) => privileges.some((privilege) => privilege !== 'SELECT'))
  return {
    text: `select distinct nspname, relname from pg_locks l
join pg_class c on c.oid = l.relation join pg_namespace n on n.oid = c.relnamespace
where l.locktype = 'relation' and l.database = (select oid from pg_database where datname = current_database())
  and (l.mode = 'AccessExclusiveLock' and relname = any($1::text[])
    or l.mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock') and relname = any($2::text[]))`,
    values: [read.map(({ table }) => table), changed.map(({ table }) => table)],
  }
}

/** By schema. */
export function readLockedTables(rows: readonly Row[]): Map<string, TableName[]> {
  const locked = new Map<string, TableName[]>()
  for (const [schema, table] of rows as readonly (readonly [string, TableName])[])
    locked.getOrInsert(schema, []).push(table)
  return locked
}

/** Whether the caller prefers an error to a wait for a lock, which it shows by setting its own timeout. */
export function expectsLockTimeout({ text }: Statement): boolean {
  return text.includes(`set_config('lock_timeout'`)
}
