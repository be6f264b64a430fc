import type { Row, Statement } from '../../contract/sql-client.ts'
import { citusHasRowSql, citusStateSql } from '../../postgres/migrations/citus-state.sql.ts'
import type { SchemaKind } from '../../postgres/migrations/schema-kind.ts'
import type { Names, TableName } from '../../postgres/schema/names.ts'
import { type Access, obstaclesStatement } from './schema-access.sql.ts'

/** One reason why rows of the outbox are not on the server of the session. */
export interface RemoteRows {
  readonly kind: 'citus' | 'foreign' | 'product'
  /** The table that Citus manages, the foreign table, or the product. */
  readonly name: string
  /** The reason as a sentence. */
  readonly what: string
}

/**
 * The tables whose rows are on another server, as JSON. Follows partitions, inheritance and views to any depth.
 *
 * Parameters: $1 schema, $2 tables. Reads only the catalog, which every role may. Locks: none.
 *
 * Rejected: a lateral subquery for each part. Its estimated cost was 76,000 with 41 outboxes, and JIT begins at 100,000. The join
 * costs 7,700 next to 1,000 partitions and 1,000 views.
 */
const remoteTablesSql = `with recursive parts(relname, root, part) as (
  select relname, oid, oid from pg_class
  where relname = any($2::text[]::name[]) and relnamespace = (select oid from pg_namespace where nspname = $1)
  union
  select relname, root, below.part from parts join (
    select inhparent, inhrelid from pg_inherits
    union all
    select c.oid, refobjid from pg_class c join pg_rewrite r on r.ev_class = c.oid and r.ev_type = '1'
      join pg_depend d on d.classid = 'pg_rewrite'::regclass and d.objid = r.oid and d.refclassid = 'pg_class'::regclass
    where c.relkind = 'v') below(whole, part) on below.whole = parts.part),
kinds as materialized (
  select parts.*, case
    when c.relkind = 'f' then 'foreign'
    when ${citusHasRowSql('pg_dist_partition', "'logicalrelid::oid = ' || part")} then 'citus' end kind
  from parts join pg_class c on c.oid = part)
select json_agg(json_build_array(relname, kind, nullif(part, root)::regclass::text) order by relname, part)::text from kinds where kind is not null`

/** Every server that speaks the protocol answers this, also one that lacks parts of PostgreSQL's catalog. */
export const versionStatement: Statement = { text: 'select version()', values: [] }

/** Reads the version of the server, and which of these tables have rows on another server. */
export function remoteRowsStatement(names: Names, accesses: readonly Access[]): Statement {
  return { text: `select version(), (${remoteTablesSql})`, values: [names.schema, accesses.map(({ table }) => table)] }
}

/** The same with the `CitusState` and the rows of `obstaclesStatement`, which saves a starting relay two round trips. */
export function remoteRowsAndObstaclesStatement(
  names: Names,
  accesses: readonly Access[],
  kind: SchemaKind,
): Statement {
  const { text, values } = obstaclesStatement(names, accesses)
  return {
    text: `select version(), (${remoteTablesSql}), (select ${citusStateSql(kind)}), obstacles.*
from (values (1)) one_row left join (${text}) obstacles on true order by 4`,
    values,
  }
}

/** The part of that answer that `readCitusState` takes. */
export function citusRows(rows: readonly Row[]): Row[] {
  return rows.map((row) => row.slice(2, 3))
}

/** The part of that answer that `readObstacles` takes. */
export function obstacleRows(rows: readonly Row[]): Row[] {
  return rows.map((row) => row.slice(3)).filter(([table]) => typeof table === 'string')
}

/** Products that speak PostgreSQL's protocol and store rows in their own way, by the text that `version()` contains. */
const products = { CockroachDB: 'CockroachDB', '-YB-': 'YugabyteDB', Redshift: 'Amazon Redshift' }

/** Reads the answer to any statement of this file. */
export function readRemoteRows(names: Names, [row]: readonly Row[]): RemoteRows[] {
  const [version, tables] = row ?? []
  const [, product] = Object.entries(products).find(([mark]) => String(version).includes(mark)) ?? []
  if (product !== undefined)
    return [{ kind: 'product', name: product, what: `The server is ${product}, not PostgreSQL.` }]
  if (typeof tables !== 'string') return []
  return (JSON.parse(tables) as [TableName, 'citus' | 'foreign', string | null][]).map(([table, kind, part]) => {
    const name = names.table(table)
    const is = kind === 'citus' ? 'is a table that Citus manages' : 'is a foreign table'
    return { kind, name: part ?? name, what: part === null ? `${name} ${is}.` : `${name} reads ${part}, which ${is}.` }
  })
}

export const remoteRowsRemedy =
  'A relay finds late commits by the snapshots of the server that it is connected to, so it could skip events. Keep the outbox in ordinary tables of one PostgreSQL server, and connect to that server.'
