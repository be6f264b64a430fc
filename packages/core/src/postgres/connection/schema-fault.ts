import { OutboxError } from '../../contract/errors.ts'
import { inlineCommand } from '../../kit/printed-command.ts'
import { reasonOf, removeParameters, withCauses } from '../../kit/reason-of.ts'
import { vocabularyOf } from '../schema/vocabulary.ts'
import { sqlFault, sqlState } from './sql-state.ts'

/**
 * Throws an error of the database again, because retry loops check its class and code. It only loses the payloads. The
 * error of a missing outbox is replaced.
 *
 * @throws OutboxError SCHEMA_MISSING, SCHEMA_BEHIND
 */
export function explainSchema(error: unknown, what: string, schema: string): never {
  removeParameters(error)
  if (sqlFault(error) !== 'schema') throw error
  const cause = withCauses(error).findLast((each) => sqlState(each) !== undefined)
  const missing = sqlState(cause) === '42P01' || sqlState(cause) === '3F000'
  const kind = vocabularyOf({ schema }).isInbox ? 'inbox' : 'outbox'
  throw new OutboxError(
    missing ? 'SCHEMA_MISSING' : 'SCHEMA_BEHIND',
    `${what}: ${reasonOf(cause)}. ${missing ? `There is no ${kind} in schema "${schema}" of this database` : `The ${kind} in schema "${schema}" is older than this code`}. ${migrationAdvice(schema)}`,
    { cause },
  )
}

/** Says how to migrate a schema. It may already have some of its tables, and the SQL of all migrations would then fail. */
export function migrationAdvice(schema: string, isInbox?: boolean): string {
  const vocabulary = vocabularyOf({ schema, isInbox })
  const owner = vocabulary.isInbox ? 'consumer' : 'outbox'
  return `Run ${owner}.migrate() once. With your own migration tool, run the SQL that ${inlineCommand(vocabulary, 'migrate sql', { missing: true })} prints. The SQL of ${owner}.migrationSql() works only for a new schema.`
}
