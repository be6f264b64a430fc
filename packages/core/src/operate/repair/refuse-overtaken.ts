import type { SqlSession } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { WaitingRow } from '../../consumer/receive/late/late-order.ts'
import { readWaitingRows } from '../../consumer/receive/late/place-late-events.sql.ts'
import type { LateEvidence } from '../../consumer/receive/late/place-late-events.ts'
import { type HandledSince, lastHandledStatement } from './last-handled.sql.ts'

/** Rolls back a batch of copies, of which those with these row ids of the outbox would take effect late. */
export class OvertakenError extends Error {
  readonly outboxIds: ReadonlySet<string | null>

  constructor(copies: readonly WaitingRow[]) {
    super('The consumer has handled later events of the same keys')
    this.outboxIds = new Set(copies.map(({ outboxId }) => outboxId))
  }
}

/**
 * Checks copies against the events that were handled since the comparison began. Call it in their transaction, after they have got their
 * places. By then every running handler of a later event has ended, and no other can begin, so the answer holds until the commit.
 *
 * @throws OvertakenError
 */
export async function refuseOvertaken(
  tx: SqlSession,
  names: Names,
  copies: readonly WaitingRow[],
  since: HandledSince,
  evidence: LateEvidence,
): Promise<void> {
  const lanes = copies.map(({ lane }) => lane)
  const handled = readWaitingRows((await tx.run(lastHandledStatement(names, lanes, since))).rows)
  if (handled.length === 0) return
  const precedes = await evidence.about([...copies, ...handled])
  const lastOf = new Map(handled.map((row) => [row.lane, row]))
  const late = copies.filter((copy) => {
    const last = lastOf.get(copy.lane)
    return last !== undefined && precedes(copy, last)
  })
  if (late.length > 0) throw new OvertakenError(late)
}
