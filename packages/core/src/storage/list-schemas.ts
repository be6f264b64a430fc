import type { Row, Statement } from '../contract/sql-client.ts'
import type { FoundSchema } from '../contract/vocabulary.ts'

/**
 * Lists the outboxes and inboxes whose schemas match a pattern. Foreign tables and views count, so that their relay reports
 * them.
 *
 * Parameters: $1 patterns of LIKE. Reads the catalog. Locks: none.
 *
 * The function of its trigger shows that a schema is an inbox. The list of migrations would need a right in each schema, and
 * could be locked.
 */
function listStatement(patterns: readonly string[]): Statement {
  return {
    text: `select nspname, exists (select from pg_proc where proname = 'remember_discarded' and pronamespace = n.oid)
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
