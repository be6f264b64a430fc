import { sleep } from '../../kit/waits.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import { type OpenedLanes, readMissed, stampLanesStatement } from './take-events.sql.ts'
import type { OperatorParts } from '../session.ts'

/** How often to try a lane in which every event is locked, and the wait in between, in ms. */
const tries = 8
const lockedMs = 25

/**
 * Makes the relays read lanes that were unblocked. Must run after the change was committed. Not abortable: no other
 * signal names these lanes. A lane in which every event stays locked is left to the sweep of the relays.
 */
export async function stampLanes(session: SqlSession, parts: OperatorParts, opened: OpenedLanes): Promise<void> {
  const never = new AbortController().signal
  const statement = stampLanesStatement(parts.names)
  let left = opened
  for (let tried = 1; left.lanes.length > 0; tried++) {
    left = readMissed((await session.run(statement(left))).rows)
    if (left.lanes.length === 0 || tried >= tries) return
    await sleep(lockedMs, never)
  }
}
