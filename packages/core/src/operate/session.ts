import { answerMs, type Connection, withConnection } from '../postgres/connection/connection.ts'
import { sleep } from '../kit/waits.ts'
import { inTransaction } from '../postgres/connection/transaction.ts'
import { OutboxError } from '../contract/errors.ts'
import { explainSchema } from '../postgres/connection/schema-fault.ts'
import type { SqlConnector, SqlSession, Statement } from '../contract/sql-client.ts'
import { queryCanceled, sqlFault, sqlState } from '../postgres/connection/sql-state.ts'
import type { Names } from '../postgres/schema/names.ts'

/** What reading an outbox needs. */
export interface ReadingParts {
  readonly client: SqlConnector
  readonly names: Names
}

/** What every operator action needs. */
export interface OperatorParts extends ReadingParts {
  readonly actor: string
  /** How long one statement may take, in ms. */
  readonly statementTimeoutMs: number
  /** Wakes the relays after events became pending. */
  readonly wake: () => void
}

/** Runs single statements, and retries each after a conflict or a lock. */
export interface OperatorSession extends SqlSession {
  /**
   * Runs `work` between BEGIN and COMMIT, without retries. READ COMMITTED whatever the default is, so each statement
   * sees earlier commits.
   */
  transaction<T>(work: (tx: SqlSession) => Promise<T>): Promise<T>
}

/** Advice after a lost connection, for an action that changes events. */
const resumed = 'The audit lists what was committed before. Call again with the same filter to continue.'

/** Attempts for one statement, and the wait in between, in ms. */
const tries = 20
const retryMs = 25

/**
 * Runs `work` on a new connection and closes it afterwards: an operator works for seconds, and keeps no connection for
 * the hours in between. Statements are not prepared, so a transaction pooler works.
 */
export async function withSession<T>(
  { client, names, statementTimeoutMs }: OperatorParts,
  work: (session: OperatorSession) => Promise<T>,
  afterOutage: string = resumed,
): Promise<T> {
  const never = new AbortController().signal
  try {
    return await withConnection(client, { timeoutMs: statementTimeoutMs + answerMs, afterOutage }, (connection) => {
      const tx = explainingSchema(connection, names)
      const transaction: OperatorSession['transaction'] = (inside) =>
        inTransaction(connection, { statementTimeoutMs }, () => inside(tx))

      async function run(statement: Statement): ReturnType<SqlSession['run']> {
        for (let failures = 1; ; failures++) {
          try {
            // In a separate transaction, because a pooler would pass a timeout of the session on to the next client.
            return await transaction(() => tx.run(statement))
          } catch (error) {
            const fault = sqlFault(error)
            if (failures >= tries || (fault !== 'conflict' && fault !== 'locked')) throw error
            await sleep(retryMs, never)
          }
        }
      }

      return work({ run, transaction })
    })
  } catch (error) {
    if (sqlState(error) !== queryCanceled) throw error
    throw new OutboxError(
      'STATEMENT_TIMEOUT',
      `A statement did not finish within ${String(statementTimeoutMs)} ms and was rolled back. ${afterOutage} Check what else the database is running, or raise statementTimeoutMs.`,
      { cause: error },
    )
  }
}

/** A session whose statements reject with SCHEMA_MISSING or SCHEMA_BEHIND where that is the cause. */
export function explainingSchema(connection: Connection, { schema }: Names): SqlSession {
  return {
    run: (statement) =>
      connection.run(statement).catch((cause: unknown) => explainSchema(cause, 'Nothing more was changed', schema)),
  }
}
