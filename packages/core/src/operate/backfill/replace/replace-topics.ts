import type { SqlSession } from '../../../contract/sql-client.ts'
import { notifyStatement } from '../../../postgres/connection/wake.sql.ts'
import { lockStoresStatement, tryRewriteStatement } from '../../../postgres/schema/advisory-locks.sql.ts'
import { type AuditEntry, recordStatement } from '../../actions/audit.sql.ts'
import { queryFacts } from '../../inspect/event-facts.sql.ts'
import type { BackfillReport } from '../backfill-options.ts'
import { type Backfill, type BackfillParts, eachOutbox } from '../backfill-parts.ts'
import { requireEvents, requireReset } from '../check/check-backfill.ts'
import { requireAllOrigins } from '../check/check-producers.ts'
import { copiesOf } from '../read/copies.ts'
import { type Past, readPast, repeatsIn } from '../read/past.ts'
import { type Cut, cutStatement } from '../read/snapshots.sql.ts'
import { withSnapshot } from '../read/snapshots.ts'
import { refuse } from '../refuse.ts'
import { allowSilenceStatement } from '../transaction.sql.ts'
import {
  countChangeStatement,
  forgetStatements,
  lockEventsStatement,
  recordBackfillStatement,
  recordCutStatement,
} from './replace-topics.sql.ts'
import { runReset, tryReset } from './reset.ts'
import { joinOutboxes, marked, queryStore, retainedStore } from './store-copies.ts'

export interface Replacement extends Pick<BackfillReport, 'topics' | 'otherTopics'> {
  readonly total: number
  /** For each outbox, the row id up to which no event can appear any more. */
  readonly settledIds: readonly string[]
  /** From this time on, the outbox may have purged a later event, which the snapshot could then not tell from one that has yet to commit. */
  readonly latestSnapshotAt: number
  readonly entry: AuditEntry
}

/**
 * Replaces what the inbox has of some topics, in the inbox's transaction `tx`. Each snapshot begins after the inbox has stopped storing,
 * so it covers all that the inbox had. Later messages come behind the copies.
 */
export async function replaceTopics(
  tx: SqlSession,
  topics: BackfillParts<BackfillParts>,
  replacement: Replacement,
): Promise<{ copied: number; repeated: number }> {
  const [[backfill]] = topics
  const { inbox, query, reset, tell } = backfill
  const { names } = inbox
  if ((await tx.run(tryRewriteStatement(names))).rows[0]?.[0] !== 't')
    refuse('Another backfill of this consumer is running, or a replay.', 'Wait for its end.')
  await tx.run(lockStoresStatement(names))
  await tx.run(allowSilenceStatement(inbox.statementTimeoutMs))
  const states: { parts: BackfillParts; past: Past | undefined; copied: number; afterId?: string }[] = []
  for (const parts of topics) {
    await tx.run(lockEventsStatement(names, parts[0].topic))
    await requireReset(tx, parts[0])
    await requireAllOrigins(tx, parts)
    states.push({ parts, past: await readPast(tx, parts[0]), copied: 0 })
  }
  const hasEffects = states.some(({ past }) => past !== undefined)
  const ownReset = reset === undefined ? undefined : { ...backfill, ...replacement, reset }
  if (ownReset !== undefined) await tryReset(tx, ownReset, hasEffects)
  for (const [{ topic }] of topics) for (const statement of forgetStatements(names, topic)) await tx.run(statement)

  const sums = { copied: 0, repeated: 0 }
  tell('copy', 0, replacement.total)
  await eachOutbox(topics[0], (first, index) =>
    withSnapshot(first, async (snapshot) => {
      if (performance.now() > replacement.latestSnapshotAt)
        refuse('The backfill has waited for longer than the outbox keeps its events.', 'Run it again.')
      for (const state of states) {
        const part = state.parts[index] as Backfill
        const cutOfTopic = cutStatement(part.outbox.names, part.topic, replacement.settledIds[index] as string)
        const [cut] = (await queryFacts<Cut>(snapshot, cutOfTopic)) as [Cut]
        // With several outboxes, nothing says whose row ids a replaced origin has, so the inbox holds its late messages.
        const origins = [...new Set([part.origin, ...(state.parts.length === 1 ? part.replaces : [])])]
        const highestId = (await tx.run(recordCutStatement(names, part.topic, origins, cut))).rows[0]?.[0] as string
        state.afterId ??= highestId
        const store = query === undefined ? await retainedStore(tx, part) : queryStore(tx, part, cut.at)
        const repeatsOf = state.past && (await repeatsIn(snapshot, part, state.past))
        for await (const page of copiesOf(snapshot, part)) {
          const repeats = (await repeatsOf?.(page)) ?? []
          const added = await store(page.map((copy, at) => marked(copy, repeats[at] === true)))
          state.copied += added
          sums.copied += added
          sums.repeated += repeats.filter(Boolean).length
          tell('copy', sums.copied, Math.max(sums.copied, replacement.total))
        }
      }
    }),
  )
  for (const [index, { parts, copied, afterId = '0' }] of states.entries()) {
    const [[{ topic }], follows] = [parts, replacement.topics.slice(0, index)]
    if (parts.length > 1) await joinOutboxes(tx, parts[0], afterId)
    requireEvents(parts[0], copied)
    await tx.run(recordBackfillStatement(names, { topic, isFromQuery: query !== undefined, copied, afterId, follows }))
  }
  await tx.run(recordStatement(names, replacement.entry, sums.copied))
  await tx.run(countChangeStatement(names))
  await tx.run(notifyStatement(names.channel))
  // The reset comes last, so that readers keep the old rows during the copy.
  if (ownReset !== undefined) await runReset(tx, ownReset)
  return sums
}
