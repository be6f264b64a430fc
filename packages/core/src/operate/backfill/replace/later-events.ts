import type { SqlSession } from '../../../contract/sql-client.ts'
import { plural } from '../../../kit/wording.ts'
import type { Backfill } from '../backfill-parts.ts'
import { refuse } from '../refuse.ts'
import {
  type BeforeSnapshots,
  keepLaterStatement,
  moveLaterStatement,
  purgedSinceStatement,
  readKeptLater,
} from './later-events.sql.ts'
import { forgetTracesStatements } from './replace-topics.sql.ts'

// A rebuild from a query takes its snapshots while the consumer still runs. The inbox then has events that the rows do not contain.

/** Refuses if the inbox no longer has all of those events. */
export async function requireLaterEvents(
  tx: SqlSession,
  { inbox, topic }: Backfill,
  before: BeforeSnapshots,
): Promise<void> {
  if ((await tx.run(purgedSinceStatement(inbox.names, topic, before))).rows.length > 0)
    refuse(
      `The inbox has already deleted events of ${topic} that it has handled during the backfill, and the reset would lose their effects.`,
      "Raise the consumer's retainPublishedMs until the backfill is done.",
    )
}

/** Puts those events behind the copies, which begin behind the row `lastId`. */
export async function keepLaterEvents(
  tx: SqlSession,
  { inbox: { names }, topic }: Backfill,
  before: BeforeSnapshots,
  lastId: string,
): Promise<{ readonly repeated: number; readonly replaced: number }> {
  const rows = { topic, afterId: before.lastId, lastId }
  const { doubtful, ...counts } = readKeptLater((await tx.run(keepLaterStatement(names, rows))).rows)
  // ROLLOUT 0.12: The advice can change once no relay of that version may run. The check stays, because a large message can lack its origin too.
  if (doubtful > 0)
    refuse(
      `During the backfill, the consumer has received ${plural(doubtful, 'event')} of ${topic} without the origin of any of these outboxes, so the rows may or may not contain their results.`,
      'Upgrade all relays from version 0.12, and run the backfill again when the consumer has read its backlog.',
    )
  for (const statement of forgetTracesStatements(names, topic)) await tx.run(statement)
  await tx.run(moveLaterStatement(names, rows))
  return counts
}
