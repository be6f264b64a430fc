import type { Row, Statement } from '../../contract/sql-client.ts'
import { type Names, quoteIdentifier, type TableName } from '../../postgres/schema/names.ts'
import { explainStatement } from './plans.sql.ts'

/** A setting with which a crash can lose committed transactions. */
export interface WeakSetting {
  readonly name: 'synchronous_commit' | 'fsync' | 'full_page_writes'
  /** The role that has it. Null is every role without its own setting. */
  readonly role: string | null
  readonly database: string
  readonly source: string
}

/**
 * Lists weak settings of the server, of this database, and of every role in it, because writers have other roles than the
 * operator.
 *
 * No parameters. Reads the catalog, which every role may. Locks: none.
 */
export const weakSettingsStatement: Statement = {
  text: `with role_settings as (
  select distinct on (s.setrole) s.setrole, split_part(c.setting, '=', 2) as value
  from pg_db_role_setting s join pg_database d on d.datname = current_database() and s.setdatabase in (0, d.oid)
    cross join unnest(s.setconfig) c(setting)
  where s.setrole <> 0 and c.setting like 'synchronous\\_commit=%' order by s.setrole, s.setdatabase desc)
select name, null::text as role, current_database(), source from pg_settings
where name in ('synchronous_commit', 'fsync', 'full_page_writes') and setting = 'off' and source not in ('user', 'database user')
union all select 'synchronous_commit', pg_get_userbyid(setrole), current_database(), 'user' from role_settings where value in ('off', 'false', 'no', '0')
order by 1, 2 nulls first`,
  values: [],
}

export function readWeakSettings(rows: readonly Row[]): WeakSetting[] {
  return rows.map(([name, role, database, source]) => ({
    name: name as WeakSetting['name'],
    role: (role as string | null | undefined) ?? null,
    database: database as string,
    source: source as string,
  }))
}

/** SQL that corrects the setting for new sessions. Undefined if only a restart of the server can change it. */
export function strengthenSql({ name, role, database, source }: WeakSetting): readonly string[] | undefined {
  if (name === 'synchronous_commit') {
    const whose = role === null ? '' : `role ${quoteIdentifier(role)} in `
    return [`alter ${whose}database ${quoteIdentifier(database)} set synchronous_commit = on`]
  }
  return source === 'command line' ? undefined : [`alter system set ${name} = on`, 'select pg_reload_conf()']
}

/** A table of which publications send changes. */
export interface PublishedTable {
  readonly table: TableName
  /** Whether its replica identity, by which subscribers find a row, is the one that the migration sets. */
  readonly identified: boolean
  readonly hasKey: boolean
  /** Publications that name the table. Those of all tables, or of its schema, do not. */
  readonly namedBy: readonly string[]
}

/** Lists published tables of the outbox. Parameters: $1 schema. Reads the catalog, which every role may. Locks: none. */
export function publishedTablesStatement(names: Names): Statement {
  return {
    text: `select relname, relreplident = case when has_key then 'd' else 'f' end, has_key, named_by
from pg_class c cross join lateral (select exists (select from pg_index i where i.indrelid = c.oid and i.indisprimary) has_key,
  to_jsonb(array(select p.pubname::text from pg_publication p join pg_publication_rel r on r.prpubid = p.oid where r.prrelid = c.oid order by 1)) named_by) publications
where relnamespace = (select oid from pg_namespace where nspname = $1) and relkind = 'r'
  and exists (select from pg_publication_tables p where p.schemaname = $1 and p.tablename = c.relname) order by 1`,
    values: [names.schema],
  }
}

export function readPublishedTables(rows: readonly Row[]): PublishedTable[] {
  return rows.map(([table, identified, hasKey, namedBy]) => ({
    table: table as TableName,
    identified: identified === 't',
    hasKey: hasKey === 't',
    namedBy: JSON.parse(namedBy as string) as string[],
  }))
}

/**
 * Fails exactly when the server would refuse to change a row of the table, because it compares every publication with the
 * replica identity before it searches for rows. It only plans the statement and changes nothing.
 */
export function changeStatement(names: Names, table: TableName, column: string): Statement {
  const name = names.table(table)
  const text = `with deleted as (delete from ${name} where false) update ${name} set ${column} = ${column} where false`
  return explainStatement({ text, values: [] })
}

export function replicaIdentitySql(names: Names, { table, hasKey }: PublishedTable): string {
  return `alter table ${names.table(table)} replica identity ${hasKey ? 'default' : 'full'}`
}

export function unpublishSql(names: Names, { table, namedBy }: PublishedTable): string[] {
  return namedBy.map(
    (publication) => `alter publication ${quoteIdentifier(publication)} drop table ${names.table(table)}`,
  )
}
