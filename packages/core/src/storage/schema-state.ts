import type { Row, Statement } from '../contract/sql-client.ts'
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
