import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { rowSets, scanSql } from '../../postgres/schema/rows.sql.ts'

/**
 * The optional index that finds the history of a key. No migration creates it, because relays pay for it with every event.
 *
 * - It has the key and not the lane, because a lane depends on the topic and on the ordering. A key has at most 1,024 bytes, which
 *   always fits into an entry.
 * - It leaves out pending events, so that a writer pays only for a delayed event. A search reads the pending events separately.
 */
export const keyIndex: string = rowSets.keyHistory.index
const isIndexed = rowSets.keyHistory.where
const inCatalog = "btree (key, id) WHERE ((status <> 'pending'::text) AND (key IS NOT NULL))"

export function createKeyIndexSql(names: Names): string {
  return `create index concurrently ${keyIndex} on ${names.table('events')} (key, id) where ${isIndexed}`
}

export function dropKeyIndexSql(names: Names): string {
  return `drop index concurrently ${names.quotedSchema}.${keyIndex}`
}

/**
 * The condition for the entries of a key in the set `keyHistory` between two ids, both exclusive.
 *
 * With `key = $1`, the primary key would have the right order too, and the planner could walk through the whole table.
 */
export function inKeyIndexSql(
  key: string,
  { after = '-1', before = '9223372036854775807' }: { readonly after?: string; readonly before?: string } = {},
): string {
  return `(key, id) > (${key}::text, ${after}) and (key, id) < (${key}::text, ${before})`
}

/** Reads the events after an id in the order of their ids. With `key`, it reads only the history of that key. */
export function laterEventsSql(names: Names, { after, key, ...scan }: LaterEvents): string {
  return key === undefined
    ? scanSql(names, 'all', { ...scan, as: 'events', and: `id > ${after}` })
    : scanSql(names, 'keyHistory', { ...scan, and: inKeyIndexSql(key, { after }) })
}

/** The texts are SQL, such as a parameter. */
interface LaterEvents {
  readonly columns: string
  readonly most: number
  readonly after: string
  readonly key: string | undefined
}

/** What decides how a schema can be searched. */
export interface SearchFacts {
  /** The index is invalid while it is being built, and after a build that failed. */
  readonly keyIndex: 'usable' | 'absent' | 'invalid' | 'different'
  /** Only an inbox has this index. */
  readonly hasSkippedIndex: boolean
  readonly tableBytes: number
}

/** Parameters: $1 the table, $2 the definition of the key index. Reads the catalog. Locks: none. */
export function searchFactsStatement(names: Names): Statement {
  const text = `with indexes as (select relname, indexrelid, indisvalid from pg_index join pg_class c on c.oid = indexrelid where indrelid = $1::text::regclass)
select jsonb_build_object('keyIndex', coalesce((select case when not indisvalid then 'invalid'
    when right(pg_get_indexdef(indexrelid), length($2::text)) = $2 then 'usable' else 'different' end from indexes where relname = '${keyIndex}'), 'absent'),
  'hasSkippedIndex', exists (select from indexes where relname = '${rowSets.skipped.index}' and indisvalid),
  'tableBytes', pg_relation_size($1::text::regclass))`
  return { text, values: [names.table('events'), inCatalog] }
}

/**
 * Reads the key that all events $1 share. There is no row unless the key index has these events and the history of their lanes,
 * which under total ordering has other keys too. Index: primary key. Locks: none.
 */
export function sharedKeyStatement(names: Names, ids: readonly string[]): Statement {
  const text = `select to_jsonb(min(key)) from ${names.table('events')} where id = any(array(select unnest($1::bigint[])))
having min(key) = max(key) and bool_and(${isIndexed} and ordering <> 'total')`
  return { text, values: [ids] }
}
