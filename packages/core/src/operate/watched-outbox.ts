import type { SqlConnector } from '../contract/sql-client.ts'
import { connectorOption, type OptionTable, required, schemaOption } from '../kit/option-table.ts'
import { namesOf } from '../postgres/schema/names.ts'
import type { ReadingParts } from './session.ts'

/** The outbox that is watched. */
export interface WatchedOutbox {
  /** The PostgreSQL client: `fromPg(pool)`. */
  readonly client: SqlConnector
  /** Schema that holds the tables. Default `outbox`. */
  readonly schema?: string
}

export const watchedTable: OptionTable = {
  client: required(connectorOption()),
  schema: schemaOption(),
}

export function partsOf({ client, schema = 'outbox' }: WatchedOutbox): ReadingParts {
  return { client, names: namesOf(schema) }
}
