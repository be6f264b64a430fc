import { inlineCommand } from '../../kit/printed-command.ts'
import { advised } from '../connection/connection-errors.ts'
import { OutboxError } from '../../contract/errors.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import { type Names, quoteIdentifier } from '../schema/names.ts'
import { vocabularyOf } from '../schema/vocabulary.ts'

/**
 * Adds to the server's refusal of a migration what an administrator must do.
 *
 * Parameters: $1 schema. Reads the catalog, which needs no right. Locks: none.
 */
export async function explainDenied(session: SqlSession, names: Names, error: unknown): Promise<unknown> {
  const { rows } = await session.run({
    text: `select current_user, has_schema_privilege(n.oid, 'usage') and has_schema_privilege(n.oid, 'create'),
  (select pg_get_userbyid(relowner) from pg_class
   where relnamespace = n.oid and relname = 'migrations' and not pg_has_role(relowner, 'usage')),
  has_schema_privilege(n.oid, 'usage') and (select bool_and(has_table_privilege(oid, 'select')) from pg_class
   where relnamespace = n.oid and relname in ('migrations', 'settings'))
from (select) one left join pg_namespace n on n.nspname = $1`,
    values: [names.schema],
  })
  const [user, mayCreate, otherOwner, mayRead] = rows[0] ?? []
  const role = quoteIdentifier(String(user))
  if (typeof otherOwner === 'string') {
    const advice = `The tables in schema ${names.quotedSchema} belong to the role ${quoteIdentifier(otherOwner)}, not to ${role}. Migrate as that role, or let it run the SQL that ${inlineCommand(vocabularyOf(names), 'migrate sql', { missing: true })} prints.`
    const grant = `grant usage on schema ${names.quotedSchema} to ${role}; grant select on ${names.table('migrations')}, ${names.table('settings')} to ${role};`
    const toRead = mayRead === 't' ? '' : ` If no step is missing, it is enough that the owner runs: ${grant}`
    return advised(error, new OutboxError('SCHEMA_DENIED', advice + toRead))
  }
  if (mayCreate === 't') return error
  const sql =
    mayCreate === null
      ? `create schema ${names.quotedSchema} authorization ${role};`
      : `grant usage, create on schema ${names.quotedSchema} to ${role};`
  return advised(
    error,
    new OutboxError(
      'SCHEMA_DENIED',
      `The role ${role} may not create the ${vocabularyOf(names).outbox}. As an administrator, run: ${sql}`,
    ),
  )
}
