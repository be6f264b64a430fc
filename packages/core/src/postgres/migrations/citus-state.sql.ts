import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../schema/names.ts'
import type { SchemaKind } from './schema-kind.ts'

/**
 * Whether a schema commits together with the rows that Citus stores on other nodes.
 *
 * - `no Citus`: the database does not have Citus, or does not use it.
 * - `protected`: the migration step `citus` is in place.
 * - `needs step`: a part of that step is missing or disabled.
 * - `needs coordinator`: the step cannot run, because Citus does not know the address of its coordinator.
 * - `on worker`: the step cannot run, because the schema is on a worker.
 */
export type CitusState = 'no Citus' | 'protected' | 'needs step' | 'needs coordinator' | 'on worker'

/** What `citusStep` creates. */
const made = {
  outbox: { managedTables: ['citus_marker'], triggers: 2 },
  inbox: { managedTables: ['citus_marker', 'citus_probe'], triggers: 5 },
}

/**
 * Whether a catalog table of Citus has a row that meets a condition. The condition is an SQL expression that gives its text.
 *
 * PostgreSQL refuses a statement that names a missing table, so `query_to_xml` reads the table. That query has no columns, because
 * only the names of columns need a server with libxml.
 */
export function citusHasRowSql(table: string, condition = "'true'"): string {
  return `case when to_regclass('pg_catalog.${table}') is null then false
    else query_to_xml('select from pg_catalog.${table} where ' || ${condition} || ' limit 1', false, true, '')::text <> '' end`
}

/** The `CitusState` as an expression. Parameters: $1 schema. Reads only the catalog, which every role may. Locks: none. */
export function citusStateSql(kind: SchemaKind): string {
  const { managedTables, triggers } = made[kind]
  const ofSchema = (tables: readonly string[]): string =>
    `relname in ('${tables.join("', '")}') and relnamespace = (select oid from pg_namespace where nspname = $1)`
  return `case
  when not (${citusHasRowSql('pg_dist_partition')} or ${citusHasRowSql('pg_dist_node')}) then 'no Citus'
  when ${citusHasRowSql('pg_dist_local_group', "'groupid <> 0'")} then 'on worker'
  when not ${citusHasRowSql('pg_dist_node', "'groupid = 0'")} then 'needs coordinator'
  when (select count(*) filter (where ${citusHasRowSql('pg_dist_partition', "'logicalrelid::oid = ' || oid")})
      from pg_class where ${ofSchema(managedTables)}) = ${String(managedTables.length)}
    and (select count(*) from pg_class c join pg_trigger on tgrelid = c.oid
      where ${ofSchema(['events', 'processed_events'])} and starts_with(tgname, 'citus_') and tgenabled in ('O', 'A')) >= ${String(triggers)} then 'protected'
  else 'needs step' end`
}

export function citusStateStatement(names: Names, kind: SchemaKind): Statement {
  return { text: `select ${citusStateSql(kind)}`, values: [names.schema] }
}

export function readCitusState([row]: readonly Row[]): CitusState {
  return row?.[0] as CitusState
}
