import type { Statement } from '../contract/sql-client.ts'
import type { Names } from '../postgres/schema/names.ts'

/** Deletes a scheduled event, and answers whether there was one. Parameters: $1 the event id. Index and locks: see `cancelFunctionSql`. */
export function cancelStatement(names: Names, eventId: string): Statement {
  return { text: `select ${names.quotedSchema}.cancel($1::uuid)`, values: [eventId] }
}
