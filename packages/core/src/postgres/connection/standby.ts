import type { SqlSession } from '../../contract/sql-client.ts'
import { awaitStandbyStatement, hasStandbyStatement } from './standby.sql.ts'

/**
 * Waits until the synchronous standby has every row that is visible now. In an open transaction, its commit waits instead.
 *
 * The wait needs the right to use PL/pgSQL, which an administrator may have revoked. So a server without such a standby does not get it.
 */
export async function awaitStandby(session: SqlSession): Promise<void> {
  if ((await session.run(hasStandbyStatement)).rows.length > 0) await session.run(awaitStandbyStatement)
}
