import type { SqlSession } from '../../contract/sql-client.ts'
import { awaitStandbyStatement, hasStandbyStatement } from './standby.sql.ts'

/**
 * Waits until the synchronous standby has every row that is visible now. In an open transaction, its commit waits instead.
 *
 * A role that lacks the rights for that wait continues without it, because the documented grants do not include those rights.
 */
export async function awaitStandby(session: SqlSession): Promise<void> {
  if ((await session.run(hasStandbyStatement)).rows.length > 0) await session.run(awaitStandbyStatement)
}
