import { OutboxError } from '../../contract/errors.ts'
import { sqlState } from '../connection/sql-state.ts'
import { unmarkedState } from './guarded-statement.sql.ts'

/** How a library names its transactions. */
export interface Calls {
  /** The handle that `enqueue` and `processOnce` need, as a noun. */
  readonly handle: string
  /** How to get one. */
  readonly open: string
  /** The first argument of `outbox.transaction`. */
  readonly db: string
}

/** @returns NOT_A_TRANSACTION: the given value can never be one. `got` describes it. */
export function notATransaction({ handle, open, db }: Calls, got: string): OutboxError {
  return new OutboxError(
    'NOT_A_TRANSACTION',
    `The first argument must be ${handle}; it is ${got}. Use ${open}, or outbox.transaction(${db}, (tx) => ...).`,
  )
}

/** @returns OPTIONS_INVALID: the function `maker` has got a transaction in place of `wanted`, which has a pool. */
export function givenATransaction(maker: string, wanted: string): OutboxError {
  return new OutboxError(
    'OPTIONS_INVALID',
    `This call needs its own connection, but ${maker} was given a transaction. Give it ${wanted}.`,
  )
}

/** @returns NOT_IN_TRANSACTION: none is open, or it has ended. */
export function notInTransaction({ open, db }: Calls, cause?: unknown): OutboxError {
  const isOfLibrary = cause !== undefined && sqlState(cause) === undefined
  const why = isOfLibrary ? 'it has ended, or has lost its connection' : 'it was never begun, or has ended'
  // The object of an unknown library can have a method of the same name, which then refuses Inorder's statement.
  const otherLibrary = isOfLibrary
    ? ' If you have passed an open transaction of another library, such as Slonik, follow "Another library" on page 6 of the manual.'
    : ''
  return new OutboxError(
    'NOT_IN_TRANSACTION',
    `There is no open transaction: ${why}. So this could not commit together with the business rows. Await every call before your handler or your transaction returns. To begin a transaction, use ${open}, or outbox.transaction(${db}, (tx) => ...).${otherLibrary}`,
    cause === undefined ? {} : { cause },
  )
}

/** @returns NOT_IN_TRANSACTION: it is open and can only be rolled back. */
export function failedTransaction(cause?: unknown): OutboxError {
  return new OutboxError(
    'NOT_IN_TRANSACTION',
    'The transaction has already failed, so this could only be rolled back with it. Run ROLLBACK and start again.',
    cause === undefined ? {} : { cause },
  )
}

const swallowedText =
  'A statement of the transaction failed and its error was swallowed, so nothing can be committed. Let the error of that statement reach the caller.'

/** @returns NOT_IN_TRANSACTION, for a commit that the server would answer with a rollback. */
export function swallowedFailure(cause?: unknown): OutboxError {
  return new OutboxError('NOT_IN_TRANSACTION', swallowedText, cause === undefined ? {} : { cause })
}

/** @returns NOT_IN_TRANSACTION, if the library has reported success for work that was rolled back after its end. */
export function undoneAfterWork(): OutboxError {
  return new OutboxError(
    'NOT_IN_TRANSACTION',
    'The work of this transaction was rolled back after it had ended, but the database library reported no error. If you wrap its transaction method, let the error that caused the rollback reach the caller.',
  )
}

/** Whether an error says only that the server has answered a COMMIT with ROLLBACK. */
export function isRolledBackCommit(error: unknown): boolean {
  return error instanceof OutboxError && error.message === swallowedText && error.cause === undefined
}

/** Takes the place of a `release` that would put an open transaction into the pool, where others would write in it. */
export function refuseRelease(): never {
  throw new OutboxError(
    'NOT_IN_TRANSACTION',
    'Do not release or end the connection of this transaction: it goes back to the pool when the transaction has ended.',
  )
}

/** What an error of a statement says about its transaction; every other error is returned unchanged. */
export function explainStatement(error: unknown, calls: Calls): unknown {
  const state = sqlState(error)
  if (state === unmarkedState) return notInTransaction(calls, error)
  if (state === '25P02') return failedTransaction(error)
  return error
}

export function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code
}
