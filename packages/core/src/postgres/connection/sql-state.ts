import { OutboxError } from '../../contract/errors.ts'

/** The kind of a statement's error, by SQLSTATE and never by message text. */
export type SqlFault = 'connection' | 'conflict' | 'locked' | 'unprepared' | 'schema' | 'statement'

const faults: Readonly<Record<string, SqlFault>> = {
  '25006': 'connection', // read-only: the session is on a demoted primary, and only a new one helps
  '25P03': 'connection', // the server has ended a transaction whose client was silent for too long
  '57P01': 'connection',
  '57P02': 'connection',
  '57P03': 'connection',
  '57P05': 'connection',
  '40001': 'conflict',
  '40P01': 'conflict',
  '55P03': 'locked', // a lock_timeout, ours or the role's
  '26000': 'unprepared', // a pooler without prepared statements switched to another server session
  '42P05': 'unprepared',
  '3F000': 'schema',
  '42P01': 'schema',
  '42703': 'schema',
  '42883': 'schema',
}

/** A statement that was ended by its statement_timeout, or by another session. */
export const queryCanceled = '57014'

/** A transaction that the server has ended, because its client was silent for too long. PgBouncer can report that with its own code. */
export const idleTransactionEnded: ReadonlySet<string | undefined> = new Set(['25P03', '08P01'])

/** Libraries that wrap the server's error keep it one or two levels inside; a longer chain is circular. */
const deepest = 5

/**
 * The SQLSTATE of a server error, or of a library's error that wraps one. An error of this library has none, whatever
 * its cause is.
 */
export function sqlState(error: unknown, depth = 0): string | undefined {
  if (typeof error !== 'object' || error === null || error instanceof OutboxError || depth > deepest) return undefined
  const { code, originalCode, meta, original, driverError, cause } = error as LibraryError
  // Every SQLSTATE has a digit; socket errors such as EPIPE and EPERM have none. P1000 to P9999 are Prisma's own.
  for (const each of [code, originalCode]) {
    if (typeof each === 'string' && /^(?=.*\d)(?!P[1-9])[0-9A-Z]{5}$/.test(each)) return each
  }
  for (const inner of [original, driverError, cause, meta?.driverAdapterError]) {
    const state = sqlState(inner, depth + 1)
    if (state !== undefined) return state
  }
  return undefined
}

/** Where libraries store the error of the server. */
interface LibraryError {
  readonly code?: unknown
  /** Prisma, which has it at `meta.driverAdapterError.cause`. */
  readonly originalCode?: unknown
  readonly meta?: { readonly driverAdapterError?: unknown }
  /** Sequelize. */
  readonly original?: unknown
  /** TypeORM. */
  readonly driverError?: unknown
  /** Drizzle. */
  readonly cause?: unknown
}

/** An error without a SQLSTATE did not come from the server: the session has ended or is unusable. */
export function sqlFault(error: unknown): SqlFault {
  const state = sqlState(error)
  if (state === undefined) return 'connection'
  const known = faults[state]
  if (known !== undefined) return known
  return /^(08|53|58|XX)/.test(state) ? 'connection' : 'statement'
}
