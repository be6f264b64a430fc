import type { Names, TableName } from '../schema/names.ts'
import { history } from './history.ts'

/** The statement of the history that creates an object; undefined when none does. */
export interface MadeBy {
  table(table: TableName): string | undefined
  index(index: string): string | undefined
  function(name: string): string | undefined
}

export function madeBy(names: Names): MadeBy {
  const statements = history.flatMap((step) => step.statements(names))
  const beginning = (...beginnings: readonly string[]): string | undefined =>
    statements.find((statement) => beginnings.some((text) => statement.startsWith(text)))
  return {
    table: (table) => beginning(`create table ${names.table(table)} (`),
    index: (index) => beginning(`create index ${index} on `, `create unique index ${index} on `),
    function: (name) => beginning(`create function ${names.quotedSchema}.${name}(`),
  }
}
