import type { SqlSession } from '../../contract/sql-client.ts'
import { sqlFault } from '../connection/sql-state.ts'
import type { Names } from '../schema/names.ts'
import { readSchemaState, type SchemaState, schemaStateStatement } from '../schema/schemas.sql.ts'
import { history } from './history.ts'
import type { Migration } from './migration.ts'

/** The state of an outbox's schema; undefined when its tables or its settings are missing. Changes nothing. */
export async function schemaStateOf(
  session: SqlSession,
  names: Names,
  wanted: readonly Migration[] = history,
): Promise<SchemaState | undefined> {
  const steps = wanted.map(({ name }) => name)
  try {
    return readSchemaState((await session.run(schemaStateStatement(names, steps))).rows)
  } catch (error) {
    if (sqlFault(error) === 'schema') return undefined
    throw error
  }
}
