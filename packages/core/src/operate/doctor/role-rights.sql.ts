import type { Row, Statement } from '../../contract/sql-client.ts'
import { type Names, quoteIdentifier, type TableName } from '../../postgres/schema/names.ts'
import {
  type Access,
  hasPrivilegeSql,
  mayHideRowsSql,
  policiesSql,
  type Privilege,
} from '../../relay/start/schema-access.sql.ts'

export interface RoleRights {
  readonly exists: boolean
  /** Name of the role. The current one if the caller gave none. */
  readonly role: string
  readonly usage: boolean
  /** What the role may not do with tables. */
  readonly lacking: readonly Access[]
  /** Sequences that it may not read. */
  readonly sequences: readonly string[]
  /** Tables of which row-level security may hide rows from it. */
  readonly hidden: readonly TableName[]
}

/**
 * Lists the privileges that a role lacks on these tables and sequences. Leaves out those that do not exist.
 *
 * Parameters: $1 schema, $2 role or null for the current one, then one entry per table and privilege: $3 tables, $4
 * privileges. $5 columns of `events`, $6 sequences. Reads the catalog, which every role may. Locks: none.
 *
 * `row_security_active` knows only the current role, so this repeats its rule.
 */
export function roleRightsStatement(
  names: Names,
  role: string | null,
  accesses: readonly Access[],
  sequences: readonly string[],
): Statement {
  const entries = accesses.flatMap(({ table, privileges }) => privileges.map((privilege) => ({ table, privilege })))
  const columns = accesses.find(({ table }) => table === 'events')?.columns ?? ['status']
  return {
    text: `with checked_role as (select oid, rolsuper or rolbypassrls bypasses from pg_roles where rolname = coalesce($2::name, current_user)),
relations as materialized (select * from pg_class where relnamespace = (select oid from pg_namespace where nspname = $1)),
needed as (
  select c.oid, c.relname, given.privilege, given.number, not ${hasPrivilegeSql('checked_role.oid', '$5::text[]')} denied,
    c.relrowsecurity and not bypasses and (c.relforcerowsecurity or not pg_has_role(checked_role.oid, c.relowner, 'USAGE')) secured
  from unnest($3::text[], $4::text[]) with ordinality given(relname, privilege, number) join relations c on c.relname = given.relname, checked_role),
policies as (${policiesSql('(select oid from checked_role)')}),
lacking as (select relname, string_agg(privilege, ',' order by number) privileges from needed where denied group by relname)
select coalesce($2::name, current_user)::text, exists (select 1 from checked_role),
  coalesce((select has_schema_privilege(checked_role.oid, n.oid, 'USAGE') from checked_role, pg_namespace n where n.nspname = $1), false),
  coalesce((select jsonb_object_agg(relname, privileges) from lacking), '{}'),
  (select string_agg(relname, ',' order by relname) from relations c, checked_role
   where relname = any($6::text[]) and case relkind when 'S' then not has_sequence_privilege(checked_role.oid, c.oid, 'SELECT, USAGE') end),
  (select string_agg(distinct relname, ',') from needed where secured and privilege <> 'INSERT' and ${mayHideRowsSql})`,
    values: [
      names.schema,
      role,
      entries.map(({ table }) => table),
      entries.map(({ privilege }) => privilege),
      columns,
      sequences,
    ],
  }
}

export function readRoleRights(rows: readonly Row[], accesses: readonly Access[]): RoleRights {
  const [role, exists, usage, lacking, sequences, hidden] = rows[0] ?? []
  const tables = Object.entries(JSON.parse(lacking as string) as Record<TableName, string>)
  return {
    role: role as string,
    exists: exists === 't',
    usage: usage === 't',
    lacking: tables.map(([table, privileges]) => ({
      ...accesses.find((access) => access.table === table),
      table: table as TableName,
      privileges: privileges.split(',') as Privilege[],
    })),
    sequences: typeof sequences === 'string' ? sequences.split(',') : [],
    hidden: typeof hidden === 'string' ? (hidden.split(',') as TableName[]) : [],
  }
}

/** SQL with which the owner grants the role what it lacks. */
export function grantRightsSql(names: Names, { role, usage, lacking, sequences }: RoleRights): string[] {
  const rights = [
    ...(usage ? [] : [`usage on schema ${names.quotedSchema}`]),
    ...lacking.map((access) => `${privilegesOf(access)} on ${names.table(access.table)}`),
    ...sequences.map((sequence) => `select on sequence ${names.quotedSchema}.${sequence}`),
  ]
  return rights.map((right) => `grant ${right} to ${quoteIdentifier(role)}`)
}

function privilegesOf({ privileges, columns }: Access): string {
  const text = privileges.join(', ').toLowerCase()
  return columns === undefined ? text : text.replace('select', `select (${columns.join(', ')})`)
}
