import { OutboxError } from '../../contract/errors.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'

/**
 * Sessions from another client, for a library that cannot open them; `remedy` is the code to use when there is none.
 */
export function lentSessions(connector: SqlConnector | undefined, library: string, remedy: string): SqlConnector {
  if (connector !== undefined) {
    const { maxSessions, maxTransactions, pool } = connector
    return {
      ...(maxSessions === undefined ? {} : { maxSessions }),
      ...(maxTransactions === undefined ? {} : { maxTransactions }),
      ...(pool === undefined ? {} : { pool }),
      isEnding: () => connector.isEnding?.() ?? false,
      ...(connector.tolerateBreaks && { tolerateBreaks: connector.tolerateBreaks.bind(connector) }),
      connect: () => connector.connect(),
    }
  }
  return {
    connect: () =>
      Promise.reject(
        new OutboxError(
          'OPTIONS_INVALID',
          `${library} cannot open the connections that migrate, wake-ups and relays need. Use ${remedy}. Enqueueing works without it.`,
        ),
      ),
  }
}
