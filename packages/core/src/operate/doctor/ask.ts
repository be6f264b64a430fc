import { messageText } from '../../kit/error-text.ts'
import type { Connection } from '../../postgres/connection/connection.ts'
import { inTransaction } from '../../postgres/connection/transaction.ts'
import type { Row, Statement } from '../../contract/sql-client.ts'
import { queryCanceled, sqlFault, sqlState } from '../../postgres/connection/sql-state.ts'
import { advice, type Found } from './finding.ts'

/** Asks the database one question. */
export type Ask = (statement: Statement) => Promise<readonly Row[]>

/**
 * Each question is a separate read-only transaction with a timeout. So the doctor does not hold back vacuum, and an
 * error does not affect other questions.
 */
export function createAsk(connection: Connection, statementTimeoutMs: number): Ask {
  return (statement) =>
    inTransaction(
      connection,
      { readOnly: true, statementTimeoutMs },
      async () => (await connection.run(statement)).rows,
    )
}

const insufficientPrivilege = '42501'

export function isDenied(error: unknown): boolean {
  return sqlState(error) === insufficientPrivilege
}

/** The table has no replica identity, or a publication filters by columns that are not in it. */
export function isUnpublishable(error: unknown): boolean {
  return ['55000', '42P10'].includes(sqlState(error) ?? '')
}

/**
 * The finding of a check that failed to run; undefined when the cause affects every check, such as a lost connection.
 */
export function couldNotLook(error: unknown, statementTimeoutMs: number): Found | undefined {
  const state = sqlState(error)
  if (state === undefined || sqlFault(error) === 'connection') return undefined
  const said = messageText(error)
  if (state === queryCanceled) {
    return {
      severity: 'warning',
      what: `Not checked: the database did not answer within ${statementTimeoutMs} ms.`,
      evidence: { sqlState: state, statementTimeoutMs },
      fix: advice('Check what else the server is running, or raise statementTimeoutMs.'),
    }
  }
  if (state === insufficientPrivilege) {
    return {
      severity: 'info',
      what: `Not checked, because this role lacks a right: ${said}.`,
      evidence: { sqlState: state, said },
      fix: advice(
        'Run the doctor as a role with the rights of an operator. The check "rights" prints the statements that grant them.',
      ),
    }
  }
  return {
    severity: 'warning',
    what: `Not checked: ${said}.`,
    evidence: { sqlState: state, said },
    fix: advice('See what the other checks report about the schema.'),
  }
}
