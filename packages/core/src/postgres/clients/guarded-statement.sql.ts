import type { Row, Statement } from '../../contract/sql-client.ts'
import { quoteBody, quoteLiteral } from '../schema/names.ts'

/**
 * Marks the transaction. The mark ends with the transaction, or with the savepoint in which it was set. Outside a transaction
 * it ends immediately.
 */
export const markStatement: Statement = { text: "set local inorder.transaction = 'open'", values: [] }

/** SQLSTATE of a guarded statement that did not find the mark. No other statement here computes a logarithm. */
export const unmarkedState = '2201E'

/**
 * Makes a statement run only in a marked transaction, and return its rows as the text of records. It is for clients that
 * cannot report whether their transaction is still open, and whose rows are parsed as the application has configured.
 *
 * Accepts statements that return rows, and INSERT, UPDATE and DELETE. Not a statement with a WITH that writes, because the
 * server refuses one inside another (0A000). Locks and indexes are those of the statement.
 *
 * - Outside the transaction the whole statement fails and stores nothing. A separate check before it would leave a gap: in
 *   both cases tried, an event without `await` was stored after the ROLLBACK of its transaction.
 * - It takes one round trip. A SAVEPOINT and a RELEASE would take two, and leave the same gap.
 * - To compare `now()` with `statement_timestamp()` does not help: under the extended protocol they differ outside a
 *   transaction too.
 */
export function guardedStatement(statement: Statement): Statement {
  return withGuard(statement, "current_setting('inorder.transaction', true)", 'guarded')
}

/**
 * Does the work of `markStatement` and `guardedStatement` in one round trip. `state` is the driver's word on whether a transaction
 * is open. The subquery makes the server set and check the mark first, even if the statement returns no rows.
 */
export function markingStatement(statement: Statement, state: unknown): Statement {
  const values = [...statement.values, state]
  const mark = `(select set_config('inorder.transaction', $${String(values.length)}::text, true))`
  return withGuard({ ...statement, values }, mark, 'marking')
}

function withGuard({ text, values, directName }: Statement, mark: string, suffix: string): Statement {
  const rows = /^\s*(insert|update|delete)\s/i.test(text) && !/\sreturning\s/i.test(text) ? `${text} returning 1` : text
  return {
    text: `with returned as (${rows})
select returned::text${directName === undefined ? '' : ', pg_backend_pid()'} from returned
where ln(case ${mark} when 'open' then 1::float8 else 0 end) = 0`,
    values,
    ...(directName === undefined ? {} : { directName: `${directName}_${suffix}` }),
  }
}

/** The columns of a record in PostgreSQL's text form: `(1,,"a ""b""")`. An empty column without quotes is null. */
export function readRecord(record: string): Row {
  const columns: (string | null)[] = []
  const column = /(?:"((?:[^"\\]|""|\\[^])*)"|([^",)]*))([,)])/gy
  column.lastIndex = 1
  for (;;) {
    const [, quoted, plain, end] = column.exec(record) ?? []
    if (end === undefined) throw new Error('the server returned something that is no record')
    if (quoted !== undefined) columns.push(quoted.replace(/""|\\([^])/g, (_, escaped?: string) => escaped ?? '"'))
    else columns.push(plain === '' || plain === undefined ? null : plain)
    if (end === ')') return columns
  }
}

/** Why a handler may not run COMMIT or ROLLBACK, as a literal. */
export function refusedEnd(keyword: string): string {
  return quoteLiteral(
    `A handler cannot run ${keyword}: the consumer ends its transaction. Throw to roll back, or use a savepoint`,
  )
}

/** Replaces a handler's COMMIT or ROLLBACK. An error of the server, so that nothing commits if the handler catches it. */
export function refusedEndSql(keyword: string): string {
  return `do ${quoteBody(`begin raise invalid_transaction_termination using message = ${refusedEnd(keyword)}; end`)}`
}
