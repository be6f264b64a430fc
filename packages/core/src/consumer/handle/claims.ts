import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { claimByFunctionStatement, type Claimed, claimStatement } from './claim-for-handler.sql.ts'
import { hasBetterHandlerSql } from './unknown-types.sql.ts'

/** The server's timeouts are meant for a frozen process. They come this much later, so that a running process acts first. */
const serverTimeoutMarginMs = 1000

export type Claims = (events: readonly Claimed[], isForOtherwise: boolean) => Statement

/**
 * Chooses the statement that claims events. The function `claim_event` is cheaper than the plain statement, because the server keeps
 * its plan, but it claims only one event of a named handler.
 *
 * A claim never shares a message with BEGIN or COMMIT, although that would save up to two round trips. A proxy such as Pgpool-II
 * reads only the first statement of a message, so it would miss the write, and send the handler's reads to a standby.
 */
export function createClaims(names: Names, handlerTimeoutMs: number): Claims {
  const timeoutMs = handlerTimeoutMs + serverTimeoutMarginMs
  const plain = claimStatement(names, timeoutMs)
  const byFunction = claimByFunctionStatement(names, timeoutMs)
  const forOtherwise = claimStatement(names, timeoutMs, ` and not ${hasBetterHandlerSql(names, 'e', 'a function')}`)
  return (events, isForOtherwise) =>
    isForOtherwise ? forOtherwise(events) : events.length === 1 ? byFunction(events[0] as Claimed) : plain(events)
}
