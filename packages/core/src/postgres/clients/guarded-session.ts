import { OutboxError } from '../../contract/errors.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import { sqlState } from '../connection/sql-state.ts'
import { guardedStatement, markStatement, readRecord } from './guarded-statement.sql.ts'
import { asParameter } from './array-literal.ts'
import { type Calls, explainStatement, hasCode, notInTransaction, swallowedFailure } from './refusals.ts'

/** Runs a statement in the user's transaction and returns the only column of its rows, which is text. */
export type TextQuery = (text: string, values: readonly unknown[], directName?: string) => Promise<readonly unknown[]>

/**
 * A session in a transaction of a library that cannot report whether the transaction is still open, or that returns
 * rows only in its own form. Every statement contains a guard and returns text.
 */
export function guardedSession(query: TextQuery, calls: Calls): SqlSession {
  let marked: Promise<unknown> | undefined

  async function mark(): Promise<void> {
    try {
      await query(markStatement.text, markStatement.values)
    } catch (error) {
      if (error instanceof OutboxError) throw error
      // postgres.js refuses statements during a COPY, although the transaction is open.
      if (hasCode(error, 'COPY_IN_PROGRESS')) throw error
      // Not an error of the server: the library knows that the transaction or its connection has ended.
      throw sqlState(error) === undefined ? notInTransaction(calls, error) : explainStatement(error, calls)
    }
  }

  return {
    async run(statement) {
      if (statement.guardsItself) return query(statement.text, []).then(() => ({ rows: [], affected: 0 }))
      marked ??= mark()
      await marked
      const { text, values, directName } = guardedStatement(statement)
      try {
        const records = await query(text, values.map(asParameter), directName)
        return { rows: records.map((record) => readRecord(String(record))), affected: records.length }
      } catch (error) {
        throw explainStatement(error, calls)
      }
    },
  }
}

/**
 * Refuses a transaction in which a statement failed unnoticed. Its COMMIT is answered with ROLLBACK, which most
 * libraries ignore: they would report a commit that never happened.
 */
export async function refuseSwallowed(query: TextQuery): Promise<void> {
  await query(markStatement.text, markStatement.values).catch((cause: unknown) => {
    throw sqlState(cause) === '25P02' ? swallowedFailure(cause) : cause
  })
}
