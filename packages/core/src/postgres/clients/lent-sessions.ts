import { OutboxError } from '../../contract/errors.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'
import { givenATransaction } from './refusals.ts'

/**
 * Sessions from another client, for a library that cannot open them; `remedy` is the code to use when there is none.
 */
export function lentSessions(connector: SqlConnector | undefined, library: string, remedy: string): SqlConnector {
  if (connector !== undefined) return sessionsOf(connector)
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

/** A client that was made from a transaction has no connection to lend, because Inorder would end that transaction. */
export function noSessions(maker: string, wanted: string): SqlConnector {
  return { connect: () => Promise.reject(givenATransaction(maker, wanted)) }
}

/** Lends the sessions of the same pool, but rejects if it gets a connection on which the application has a transaction open. */
export function outsideTransactions(connector: SqlConnector): SqlConnector {
  return {
    ...sessionsOf(connector),
    pool: connector.pool ?? connector,
    async connect() {
      const connection = await connector.connect()
      if (connection.decline === undefined) return connection
      await connection.decline()
      throw new Error('the application has a transaction open on this connection')
    },
  }
}

function sessionsOf(connector: SqlConnector): SqlConnector {
  const { maxSessions, maxTransactions, pool } = connector
  return {
    ...(maxSessions === undefined ? {} : { maxSessions }),
    ...(maxTransactions === undefined ? {} : { maxTransactions }),
    ...(pool === undefined ? {} : { pool }),
    isEnding: () => connector.isEnding?.() ?? false,
    connect: () => connector.connect(),
  }
}
