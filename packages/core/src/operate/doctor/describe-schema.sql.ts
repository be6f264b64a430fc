import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'

/** One object of a schema, as the catalog has it. */
export interface SchemaObject {
  readonly kind: 'table' | 'column' | 'index' | 'check' | 'function' | 'trigger'
  /** Null for a function. */
  readonly table: string | null
  readonly name: string
  /**
   * A table: `p` for permanent or `u` for unlogged. A column: its type, with `!` if it is not null. An index: its keys. A
   * function: its body. A trigger: `deferred` if it runs at the commit.
   */
  readonly definition: string
  /** The predicate of an index. */
  readonly predicate: string | null
  readonly unique: boolean
  /** False for an unfinished index, for a check that older rows may violate, for a disabled trigger, and for a function whose owner is not the owner of the events. */
  readonly valid: boolean
}

/**
 * Lists the tables, columns, indexes, checks, triggers and functions of a schema.
 *
 * Parameters: $1 schema. Reads only the catalog, which every role may. Locks: none.
 */
export function describeSchemaStatement(names: Names): Statement {
  return {
    text: `with outbox_schema as (select oid from pg_namespace where nspname = $1),
tables as (select oid, relname, relpersistence, relowner from pg_class where relnamespace in (select oid from outbox_schema) and relkind in ('r', 'p'))
select 'table', relname, relname, relpersistence::text, null, false, true from tables
union all select 'column', relname, attname, typname || case when attnotnull then '!' else '' end, null, false, true
  from tables join pg_attribute on attrelid = tables.oid join pg_type on pg_type.oid = atttypid where attnum > 0 and not attisdropped
union all select 'index', tables.relname, indexes.relname,
    (select string_agg(pg_get_indexdef(indexrelid, number, true), ', ' order by number) from generate_series(1, indnkeyatts) number),
    pg_get_expr(indpred, indrelid), indisunique, indisvalid and indisready and indislive
  from tables join pg_index on indrelid = tables.oid join pg_class indexes on indexes.oid = indexrelid
union all select 'check', relname, conname, '', null, false, convalidated from tables join pg_constraint on conrelid = tables.oid where contype = 'c'
union all select 'trigger', relname, tgname, case when tginitdeferred then 'deferred' end, null, false, tgenabled in ('O', 'A') from tables join pg_trigger on tgrelid = tables.oid where not tgisinternal
union all select 'function', null, proname, prosrc, null, false,
    proowner in (select relowner from tables where relname = 'events') and has_schema_privilege(proowner, pronamespace, 'usage')
  from pg_proc where pronamespace in (select oid from outbox_schema)`,
    values: [names.schema],
  }
}

export function readSchemaObjects(rows: readonly Row[]): SchemaObject[] {
  return rows.map(([kind, table, name, definition, predicate, unique, valid]) => ({
    kind: kind as SchemaObject['kind'],
    table: (table as string | null | undefined) ?? null,
    name: name as string,
    definition: (definition as string | null | undefined) ?? '',
    predicate: (predicate as string | null | undefined) ?? null,
    unique: unique === 't',
    valid: valid === 't',
  }))
}

/** Lists which of these tables do not exist. Parameters: $1 schema, $2 tables. Reads only the catalog. Locks: none. */
export function missingTablesStatement(names: Names, tables: readonly string[]): Statement {
  return {
    text: `select wanted from unnest($2::text[]) wanted
where not exists (select from pg_class join pg_namespace n on n.oid = relnamespace where nspname = $1 and relname = wanted::name)`,
    values: [names.schema, tables],
  }
}

/** Lists the migration steps that have run, in their order. No parameters. Reads `migrations`. Locks: none. */
export function listMigrationsStatement(names: Names): Statement {
  return { text: `select name from ${names.table('migrations')} order by applied_at, name`, values: [] }
}

export function readMigrations(rows: readonly Row[]): string[] {
  return rows.map(([name]) => name as string)
}

/** The ordering of an INSERT that names none, and the mode of the settings. They should be equal. */
export interface OrderingDefault {
  readonly column: string | null
  readonly settings: string
}

/** Reads the default of the column and the mode. Parameters: $1 table. Reads the catalog and the settings. Locks: none. */
export function orderingDefaultStatement(names: Names): Statement {
  return {
    text: `select (select pg_get_expr(d.adbin, d.adrelid) from pg_attrdef d join pg_attribute a on a.attrelid = d.adrelid and a.attnum = d.adnum
  where d.adrelid = $1::regclass and a.attname = 'ordering'), ordering from ${names.table('settings')}`,
    values: [names.table('events')],
  }
}

export function readOrderingDefault(rows: readonly Row[]): OrderingDefault {
  const [column, settings] = rows[0] ?? []
  return { column: /^'(\w+)'::text$/.exec(String(column))?.[1] ?? null, settings: settings as string }
}

/** Makes the default of the column equal to the settings again. */
export function restoreOrderingDefaultSql(names: Names, ordering: string): string {
  return `alter table ${names.table('events')} alter column ordering set default '${ordering}'`
}
