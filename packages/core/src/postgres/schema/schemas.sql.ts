import type { Row, Statement } from '../../contract/sql-client.ts'
import type { FoundSchema } from './vocabulary.ts'
import type { Names } from './names.ts'

export interface SchemaState {
  readonly version: number
  readonly hashMatches: boolean
  /** Migration steps of this release that have not run, in order. */
  readonly missing: readonly string[]
  /** Whether it is the inbox of a consumer. */
  readonly isInbox: boolean
}

/** Version of the schema that this code needs. A newer one is fine, because migrations only add. */
export const neededVersion = 1

/** The migration step whose record marks an inbox. */
export const inboxStep = 'inbox-0001'

/**
 * Reads the version of the schema, whether the hash function still returns the same value, and which migration steps have not
 * run. Ignores steps of a later release.
 *
 * Parameters: $1 names of the steps. Reads the settings and `migrations`. Locks: none.
 */
export function schemaStateStatement(names: Names, steps: readonly string[]): Statement {
  return {
    text: `select version, hash_check = hashtextextended('inorder', 0),
  (select string_agg(step, ',' order by number) from unnest($1::text[]) with ordinality steps(step, number)
   where not exists (select 1 from ${names.table('migrations')} m where m.name = steps.step)),
  exists (select 1 from ${names.table('migrations')} m where m.name = '${inboxStep}')
from ${names.table('settings')}`,
    values: [steps],
  }
}

export function readSchemaState(rows: readonly Row[]): SchemaState | undefined {
  const [row] = rows
  if (row === undefined) return undefined
  return {
    version: Number(row[0]),
    hashMatches: row[1] === 't',
    missing: typeof row[2] === 'string' ? row[2].split(',') : [],
    isInbox: row[3] === 't',
  }
}

/**
 * The id under which an inbox keeps an event whose own id belongs to another event: a hash of id, topic, key and type. Inboxes
 * store it, so it never changes.
 */
export const secondIdSql =
  "encode(substr(sha256(convert_to(array[event_id::text, topic, key, type]::text, 'UTF8')), 1, 16), 'hex')::uuid"

/**
 * Lists the outboxes and inboxes whose schemas match a pattern. Foreign tables and views count, so that their relay reports
 * them.
 *
 * Parameters: $1 patterns of LIKE. Reads the catalog. Locks: none.
 *
 * The function of its trigger shows that a schema is an inbox. The list of migrations would need a right in each schema, and
 * could be locked. The third column says whether the schema has the table `starts`.
 */
function listStatement(patterns: readonly string[]): Statement {
  return {
    text: `select nspname, exists (select from pg_proc where proname = 'remember_discarded' and pronamespace = n.oid),
  exists (select from pg_class where relname = 'starts' and relnamespace = n.oid)
from pg_namespace n where nspname like any($1::text[]) and (
  select count(*) from pg_class c where c.relnamespace = n.oid and c.relkind in ('r', 'p', 'f', 'v') and c.relname in ('events', 'slots', 'group_topics')) = 3
order by nspname`,
    values: [patterns],
  }
}

const literally = (name: string): string => name.replaceAll(/[\\%_]/g, String.raw`\$&`)

/** In these patterns only `*` is special. */
export function listSchemasStatement(patterns: readonly string[]): Statement {
  return listStatement(patterns.map((pattern) => literally(pattern).replaceAll('*', '%')))
}

export function findSchemaStatement(schema: string): Statement {
  return listStatement([literally(schema)])
}

export function readListedSchemas(rows: readonly Row[]): FoundSchema[] {
  return rows.map(([schema, isInbox]) => ({ schema: schema as string, isInbox: isInbox === 't' }))
}
