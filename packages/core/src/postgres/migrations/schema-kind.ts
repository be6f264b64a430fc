import type { Problem } from '../../contract/errors.ts'
import type { Row, Statement } from '../../contract/sql-client.ts'
import { sqlFault, sqlState } from '../connection/sql-state.ts'
import { vocabularyOf } from '../schema/vocabulary.ts'
import type { Names } from '../schema/names.ts'
import { history, inboxHistory } from './history.ts'
import type { Migration } from './migration.ts'

/** What a schema is for: the events that writers enqueue, or those that one consumer receives. */
export type SchemaKind = 'inbox' | 'outbox'

export function historyOf(kind: SchemaKind): readonly Migration[] {
  return kind === 'inbox' ? inboxHistory : history
}

/** A consumer finds its inbox by its own name, so no consumer could use an inbox with another name. */
export function kindProblems(schema: string, kind: SchemaKind | undefined): Problem[] {
  if (kind !== 'inbox' || vocabularyOf({ schema }).isInbox) return []
  const message = `of an inbox must be inbox_NAME, with the name of its consumer in lower case, got '${schema}'`
  return [{ path: 'schema', message }]
}

/** Also an inbox that has lost its list of steps has this function. */
const isOutboxSql = `not exists (select from pg_proc join pg_namespace n on n.oid = pronamespace
  where nspname = $1 and proname = 'remember_discarded')`

/**
 * Whether the schema is an outbox that has events, or ever had a relay. Any other outbox loses nothing as an inbox.
 *
 * Parameters: $1 schema. Reads the catalog and one row of `events`. Locks: those of a read.
 *
 * The first relay writes the slots, and nothing deletes them. Their size needs no right, so a role that may read only
 * `migrations` and `settings` still gets an answer. It cannot see events.
 *
 * @param ask runs each statement in its own transaction, because the second may fail.
 */
export async function isOutboxInUse(
  ask: (statement: Statement) => Promise<readonly Row[]>,
  names: Names,
): Promise<boolean> {
  const finds = async (text: string): Promise<boolean> => (await ask({ text, values: [names.schema] })).length > 0
  try {
    return (
      (await finds(`select 1 from pg_class c join pg_namespace n on n.oid = relnamespace
where case when nspname = $1 and relname = 'slots' then pg_relation_size(c.oid) > 0 end and ${isOutboxSql}`)) ||
      (await finds(`select lane from ${names.table('events')} where ${isOutboxSql} limit 1`))
    )
  } catch (error) {
    if (sqlFault(error) === 'schema' || sqlState(error) === '42501') return false
    throw error
  }
}
