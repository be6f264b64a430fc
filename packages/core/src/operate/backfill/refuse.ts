import { OutboxError } from '../../contract/errors.ts'
import { withCauses } from '../../kit/reason-of.ts'
import { queryCanceled, sqlState } from '../../postgres/connection/sql-state.ts'
import type { BackfillOptions } from './backfill-options.ts'

/** `option` names what the user should add or change, so that the command line can print the next command. */
export function refuse(why: string, next: string, option?: keyof BackfillOptions, cause?: unknown): never {
  throw new OutboxError('OPTIONS_INVALID', `${why} Nothing was changed. ${next}`, {
    ...(option !== undefined && { problems: [{ path: option, message: why }] }),
    ...(cause !== undefined && { cause }),
  })
}

/** Returns the server's own error if it has refused a statement of the user. A missing table would otherwise look like a missing outbox. */
export function refusalIn(error: unknown): unknown {
  if (error instanceof OutboxError && !error.code.startsWith('SCHEMA_')) return undefined
  const cause = withCauses(error).findLast((each) => sqlState(each) !== undefined)
  return sqlState(cause) === queryCanceled ? undefined : cause
}
