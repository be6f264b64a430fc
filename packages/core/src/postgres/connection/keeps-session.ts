import type { SqlConnector, SqlSession } from '../../contract/sql-client.ts'
import { backendPidStatement, readBackendPid } from './session.sql.ts'
import { openConnection } from './connection.ts'

/** How long the second connection may take, in ms. The first poll waits for it. */
const timeoutMs = 1000

/**
 * Whether a connection through a pooler has its server session to itself, as in session mode. In transaction mode a LISTEN would
 * stay on a session of other clients, and the pooler would log each notification.
 *
 * A second connection shows the mode. A pooler that lends the last used session gives both the same one, and one that rotates
 * gives the first a different one. Undefined if no second connection was free.
 */
export async function keepsSession(client: SqlConnector, first: SqlSession): Promise<boolean | undefined> {
  const processOf = async (session: SqlSession): Promise<string> =>
    readBackendPid((await session.run(backendPidStatement)).rows)
  const own = await processOf(first)
  if ((await processOf(first)) !== own || client.maxSessions === 1) return false
  const second = await openConnection(client, { timeoutMs }).catch(() => undefined)
  if (second === undefined) return undefined
  try {
    const other = await processOf(second).catch(() => undefined)
    if (other === undefined) return undefined
    if (other === own || (await processOf(first)) !== own) return false
    return (await processOf(second).catch(() => undefined)) === other && (await processOf(first)) === own
  } finally {
    await second.close()
  }
}
