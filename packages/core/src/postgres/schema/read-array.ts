import type { Row } from '../../contract/sql-client.ts'

/** A PostgreSQL array of numbers as text: `{1,2}`, or null. */
export function readArray(value: Row[number] | undefined): string[] {
  return typeof value === 'string' && value.length > 2 ? value.slice(1, -1).split(',') : []
}
