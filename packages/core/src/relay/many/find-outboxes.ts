import { withConnection } from '../../postgres/connection/connection.ts'
import {
  checkOptions,
  connectorOption,
  listOption,
  type OptionTable,
  required,
  textOption,
} from '../../kit/option-table.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'
import { listSchemasStatement, readListedSchemas } from '../../postgres/schema/schemas.sql.ts'
import type { ListedOutbox } from './many-options.ts'

export interface FindOutboxesOptions {
  /** The PostgreSQL client for the database to search, such as `fromPg(pool)`. */
  readonly client: SqlConnector
  /** The names of the schemas to find. A `*` stands for any text, as in `['tenant_*']`. */
  readonly schemas: readonly string[]
}

const table: OptionTable = {
  client: required(connectorOption()),
  schemas: required(listOption(textOption({ maxBytes: 255 }))),
}

const timeoutMs = 10_000

/**
 * Finds the outboxes of a database, for `relayMany`. A name without `*` is returned even if the schema does not exist, so
 * that `relayMany` reports it. No pattern matches the inbox of a consumer.
 *
 * @throws OutboxError OPTIONS_INVALID, DATABASE_UNREACHABLE.
 */
export async function findOutboxes(options: FindOutboxesOptions): Promise<ListedOutbox[]> {
  checkOptions('findOutboxes', options, table)
  const { client, schemas } = options
  const patterns = schemas.filter((schema) => schema.includes('*'))
  const named = schemas.filter((schema) => !schema.includes('*'))
  const found = patterns.length === 0 ? [] : await list(client, patterns)
  return [...new Set([...named, ...found])].map((schema) => ({ client, schema }))
}

async function list(client: SqlConnector, patterns: readonly string[]): Promise<string[]> {
  const statement = listSchemasStatement(patterns)
  const { rows } = await withConnection(client, { timeoutMs, givesBack: true }, (connection) =>
    connection.run(statement),
  )
  return readListedSchemas(rows).flatMap(({ schema, isInbox }) => (isInbox ? [] : schema))
}
