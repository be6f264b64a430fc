import type { Row, Statement } from '../contract/sql-client.ts'

/** Reads the time of the database, in ms. No parameters. Reads no table. Locks: none. */
export const clockStatement: Statement = {
  text: `select floor(extract(epoch from clock_timestamp()) * 1000)::float8`,
  values: [],
}

export function readClock(rows: readonly Row[]): Date {
  return new Date(Number(rows[0]?.[0]))
}

/** A savepoint, and the return to it after a statement that took too long. */
export const beforeMaybe: Statement = { text: 'savepoint before_maybe', values: [] }
export const backToMaybe: Statement = { text: 'rollback to savepoint before_maybe', values: [] }
