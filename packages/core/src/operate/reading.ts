import { lookAgain } from '../postgres/connection/connection-errors.ts'
import { answerMs, withConnection } from '../postgres/connection/connection.ts'
import { inTransaction } from '../postgres/connection/transaction.ts'
import { OutboxError } from '../contract/errors.ts'
import { fillDefaults, numberOption, type TableOf } from '../kit/option-table.ts'
import type { SqlSession } from '../contract/sql-client.ts'
import { queryCanceled, sqlState } from '../postgres/connection/sql-state.ts'
import { backToMaybe, beforeMaybe } from './reading.sql.ts'
import { explainingSchema, type ReadingParts } from './session.ts'

/** Options of all reading calls. */
export interface ReadingOptions {
  /**
   * How long one SQL statement may take, in milliseconds, up to 1 hour. Each statement reads a limited number of rows, so a
   * timeout usually means that the server has a problem. Default: 5 seconds.
   */
  readonly statementTimeoutMs?: number
}

export const readingTable: TableOf<ReadingOptions> = {
  statementTimeoutMs: { ...numberOption({ min: 1, max: 3_600_000 }), default: 5000 },
}

/**
 * Runs `work` on one snapshot of the outbox, in a read-only transaction.
 *
 * @throws OutboxError STATEMENT_TIMEOUT when a statement took too long.
 */
export async function withReading<T>(
  { client, names }: ReadingParts,
  given: ReadingOptions,
  work: (session: SqlSession) => Promise<T>,
): Promise<T> {
  const { statementTimeoutMs } = fillDefaults(given, readingTable)
  try {
    const options = { timeoutMs: statementTimeoutMs + answerMs, afterOutage: lookAgain, givesBack: true } as const
    return await withConnection(client, options, (connection) =>
      inTransaction(connection, { readOnly: true, statementTimeoutMs }, () =>
        work(explainingSchema(connection, names)),
      ),
    )
  } catch (error) {
    if (sqlState(error) !== queryCanceled) throw error
    throw new OutboxError(
      'STATEMENT_TIMEOUT',
      `The database did not answer a query within ${String(statementTimeoutMs)} ms. Nothing was changed. Check what else it is running, or raise statementTimeoutMs.`,
      { cause: error },
    )
  }
}

/** Reads optional data: undefined when a statement took too long. */
export async function unlessItTakesLong<T>(session: SqlSession, read: () => Promise<T>): Promise<T | undefined> {
  await session.run(beforeMaybe)
  try {
    return await read()
  } catch (error) {
    if (sqlState(error) !== queryCanceled) throw error
    await session.run(backToMaybe)
    return undefined
  }
}
