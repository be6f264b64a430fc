import type { Names, TableName } from '../schema/names.ts'
import { orReplace } from './migration.ts'
import { historyOf, type SchemaKind } from './schema-kind.ts'

/** The last statement of the history that creates an object; undefined when none does. */
export interface MadeBy {
  table(table: TableName): string | undefined
  index(index: string): string | undefined
  function(name: string): string | undefined
}

export function madeBy(names: Names, kind: SchemaKind = 'outbox'): MadeBy {
  const statements = historyOf(kind).flatMap((step) => step.statements(names))
  const beginning = (...beginnings: readonly string[]): string | undefined =>
    statements.findLast((statement) => beginnings.some((text) => statement.startsWith(text)))
  return {
    table: (table) => beginning(`create table ${names.table(table)} (`),
    index: (index) => beginning(`create index ${index} on `, `create unique index ${index} on `),
    function(name) {
      const create = `create function ${names.quotedSchema}.${name}(`
      return beginning(create, orReplace(create))
    },
  }
}
