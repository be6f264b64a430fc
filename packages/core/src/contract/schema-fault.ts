import { OutboxError } from './errors.ts'
import { reasonOf, withCauses } from './reason-of.ts'
import { sqlFault, sqlState } from './sql-state.ts'

/**
 * Throws an error of the database again, unchanged, because retry loops check its code. Only the error of a missing
 * outbox is replaced.
 *
 * @throws OutboxError SCHEMA_MISSING, SCHEMA_BEHIND
 */
export function explainSchema(error: unknown, what: string, schema: string): never {
  if (sqlFault(error) !== 'schema') throw error
  // The error of a library may contain the statement's parameters, and with them the payload.
  const cause = withCauses(error).findLast((each) => sqlState(each) !== undefined)
  const missing = sqlState(cause) === '42P01' || sqlState(cause) === '3F000'
  throw new OutboxError(
    missing ? 'SCHEMA_MISSING' : 'SCHEMA_BEHIND',
    `${what}: ${reasonOf(cause)}. ${missing ? `There is no outbox in schema "${schema}" of this database` : `The outbox in schema "${schema}" is older than this code`}. Run outbox.migrate() once, or the statements of outbox.migrationSql() with your own migration tool.`,
    { cause },
  )
}
