import type { SqlConnection, Statement } from '../../contract/sql-client.ts'
import { answerMs } from './connection.ts'
import { statementTimeoutStatement } from './session.sql.ts'

/** READ COMMITTED whatever the default is: an older snapshot would miss later commits. */
const beginStatement: Statement = { text: 'begin isolation level read committed', values: [] }
const commitStatement: Statement = { text: 'commit', values: [] }
const rollbackStatement: Statement = { text: 'rollback', values: [] }

const beginReadOnly: Statement = { text: 'begin isolation level repeatable read, read only', values: [] }

export interface TransactionOptions {
  /** Whether all statements read one snapshot and write nothing. Default: each sees earlier commits, and may write. */
  readonly readOnly?: boolean
  /**
   * The server ends a statement that takes longer, in ms, and ends the transaction if its client vanishes. Without this option, `work` must
   * limit the client's silence itself (`idleLimitSql`) before it takes a lock that other processes need.
   */
  readonly statementTimeoutMs?: number
}

/** Commits when `work` resolves, and rolls back when it throws. Closes a connection that cannot roll back. */
export async function inTransaction<T>(
  connection: Pick<SqlConnection, 'run' | 'close'>,
  { readOnly = false, statementTimeoutMs }: TransactionOptions,
  work: () => Promise<T>,
): Promise<T> {
  await connection.run(readOnly ? beginReadOnly : beginStatement)
  try {
    if (statementTimeoutMs !== undefined)
      await connection.run(statementTimeoutStatement(statementTimeoutMs, statementTimeoutMs + answerMs))
    const result = await work()
    await connection.run(commitStatement)
    return result
  } catch (error) {
    await connection.run(rollbackStatement).catch(() => connection.close())
    throw error
  }
}
