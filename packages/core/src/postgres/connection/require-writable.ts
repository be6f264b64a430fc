import { OutboxError } from '../../contract/errors.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import { readServerState, type ServerState, serverStateStatement } from './session.sql.ts'

/**
 * Refuses a read-only session. A poll succeeds on a replica: without this check, a relay that connected during a
 * failover would keep reading there, behind the primary or cut off from it.
 *
 * @throws OutboxError DATABASE_UNREACHABLE
 */
export async function requireWritable(session: SqlSession): Promise<ServerState> {
  const state = readServerState((await session.run(serverStateStatement)).rows)
  const { readOnly, replica, place } = state
  if (!readOnly) return state
  throw new OutboxError(
    'DATABASE_UNREACHABLE',
    replica
      ? `The database ${place} is a replica, but a relay must write. Connect the relay to the primary.`
      : `The database ${place} is read-only for this session, but a relay must write. Set default_transaction_read_only to off for its role and database.`,
  )
}

/** For an answer that came from a standby, although its session was writable when it was checked. */
export function answeredByStandby(): OutboxError {
  return new OutboxError(
    'DATABASE_UNREACHABLE',
    'A statement was answered by a replica, but a relay or consumer must read on the primary. If no failover is under way, a proxy balances reads. Turn that off for these connections.',
  )
}
