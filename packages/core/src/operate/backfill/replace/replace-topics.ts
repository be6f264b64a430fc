import type { SqlSession } from '../../../contract/sql-client.ts'
import { notifyStatement } from '../../../postgres/connection/wake.sql.ts'
import { lockStoresStatement, tryRewriteStatement } from '../../../postgres/schema/advisory-locks.sql.ts'
import { type AuditEntry, recordStatement } from '../../actions/audit.sql.ts'
import { sum } from '../../health/facts.ts'
import { queryFacts } from '../../inspect/event-facts.sql.ts'
import type { BackfillReport } from '../backfill-options.ts'
import { type Backfill, type BackfillParts, eachOutbox } from '../backfill-parts.ts'
import { requireEvents, requireReset } from '../check/check-backfill.ts'
import { requireAllOrigins } from '../check/check-producers.ts'
import type { NewestEvent, Past } from '../read/past.sql.ts'
import { listUnhandled, noRepeats, readPast, type Repeats, repeatsOfEvents, repeatsOfRows } from '../read/past.ts'
import { type OnSnapshot, onNewSnapshots, withHeldSnapshots } from '../read/snapshots.ts'
import { refuse } from '../refuse.ts'
import { allowSilenceStatement } from '../transaction.sql.ts'
import { awaitHandlers, type UnhandledEvents } from './await-handlers.ts'
import { type BeforeSnapshots, beforeSnapshotsStatement } from './later-events.sql.ts'
import { keepLaterEvents, requireLaterEvents } from './later-events.ts'
import {
  countChangeStatement,
  forgetEventsStatement,
  forgetRecordStatements,
  lockEventsStatement,
  recordBackfillStatement,
} from './replace-topics.sql.ts'
import { runReset, tryReset } from './reset.ts'
import { joinOutboxes, storeCopies } from './store-copies.ts'

export interface Replacement extends Pick<BackfillReport, 'topics' | 'otherTopics'> {
  readonly total: number
  /** For each outbox, the row id up to which no event can appear any more. */
  readonly settledIds: readonly string[]
  /** From this time on, the outbox may have purged a later event, which the snapshot could then not tell from one that has yet to commit. */
  readonly latestSnapshotAt: number
  readonly entry: AuditEntry
}

type ReplacedCounts = Pick<BackfillReport, 'copied' | 'repeated' | 'replaced'>

/** Where the copies come from. The last two properties are present if the snapshots were taken while the consumer still ran. */
interface CopySource {
  readonly onSnapshot: OnSnapshot
  readonly before?: BeforeSnapshots
  readonly unhandled?: UnhandledEvents
}

/** How far the replacement of one topic has come. */
interface TopicState {
  readonly parts: BackfillParts
  readonly past: Past | undefined
  readonly counts: Record<keyof ReplacedCounts, number>
  /** The highest row id of the inbox before the first copy of the topic. */
  afterId?: string
}

/**
 * Replaces what the inbox has of some topics, in the inbox's transaction `tx`.
 *
 * Usually each snapshot begins after the inbox has stopped storing, so it covers all that the inbox had. But the rows of a query would
 * then replace the events that are on their way, whose follow-up events would never be sent. So a rebuild from a query takes its
 * snapshots first, and lets the consumer handle what they see.
 */
export async function replaceTopics(
  tx: SqlSession,
  topics: BackfillParts<BackfillParts>,
  replacement: Replacement,
): Promise<ReplacedCounts> {
  const [[{ inbox, query }]] = topics
  const { latestSnapshotAt, total } = replacement
  // This lock precedes the snapshots, or another backfill could replace later events with a newer snapshot meanwhile.
  if ((await tx.run(tryRewriteStatement(inbox.names))).rows[0]?.[0] !== 't')
    refuse('Another backfill of this consumer is running, or a replay.', 'Wait for its end.')
  await tx.run(allowSilenceStatement(inbox.statementTimeoutMs))
  const rebuilt = new Map<BackfillParts, Past>()
  for (const parts of query === undefined ? [] : topics) {
    const past = await readPast(tx, parts[0])
    if (past !== undefined) rebuilt.set(parts, past)
  }
  if (rebuilt.size === 0) return replaceNow(tx, topics, replacement, { onSnapshot: onNewSnapshots(latestSnapshotAt) })

  const [before] = (await queryFacts<BeforeSnapshots>(tx, beforeSnapshotsStatement(inbox.names))) as [BeforeSnapshots]
  return withHeldSnapshots(topics[0], latestSnapshotAt, async (onSnapshot) => {
    const unhandled = new Map<Backfill, NewestEvent[]>()
    for (const [parts, past] of rebuilt)
      await eachOutbox(parts, async (part) => {
        unhandled.set(part, await onSnapshot(part, (snapshot) => listUnhandled(snapshot, part, past)))
      })
    await awaitHandlers(tx, unhandled, total)
    return replaceNow(tx, topics, replacement, { onSnapshot, before, unhandled })
  })
}

async function replaceNow(
  tx: SqlSession,
  topics: BackfillParts<BackfillParts>,
  replacement: Replacement,
  source: CopySource,
): Promise<ReplacedCounts> {
  const [[backfill]] = topics
  const { inbox, reset } = backfill
  const { names } = inbox
  await tx.run(lockStoresStatement(names))
  await tx.run(allowSilenceStatement(inbox.statementTimeoutMs))
  const states: TopicState[] = []
  for (const parts of topics) states.push(await stopTopic(tx, parts, source))
  const hasEffects = states.some(({ past }) => past !== undefined)
  const ownReset = reset === undefined ? undefined : { ...backfill, ...replacement, reset }
  if (ownReset !== undefined) await tryReset(tx, ownReset, { hasEffects })
  for (const state of states) await forgetTopic(tx, state, source)

  await copyTopics(tx, states, replacement, source)
  for (const [index, state] of states.entries())
    await finishTopic(tx, state, states.length > 1 ? replacement.topics.slice(0, index) : null, source)
  const [copied, repeated, replaced] = [sumOf(states, 'copied'), sumOf(states, 'repeated'), sumOf(states, 'replaced')]
  await tx.run(recordStatement(names, replacement.entry, copied))
  await tx.run(countChangeStatement(names))
  await tx.run(notifyStatement(names.channel))
  // The reset comes last, so that readers keep the old rows during the copy.
  if (ownReset !== undefined) await runReset(tx, ownReset)
  return { copied, repeated, replaced }
}

const sumOf = (states: readonly TopicState[], count: keyof ReplacedCounts): number =>
  sum(states.map(({ counts }) => counts[count]))

/** Stops the handlers of a topic, and repeats the checks whose answers they could have changed. */
async function stopTopic(tx: SqlSession, parts: BackfillParts, { before }: CopySource): Promise<TopicState> {
  const [part] = parts
  await tx.run(lockEventsStatement(part.inbox.names, part.topic))
  await requireReset(tx, part)
  await requireAllOrigins(tx, parts)
  if (before !== undefined) await requireLaterEvents(tx, part, before)
  return { parts, past: await readPast(tx, part, before?.lastId), counts: { copied: 0, repeated: 0, replaced: 0 } }
}

async function forgetTopic(tx: SqlSession, { parts, counts }: TopicState, { before }: CopySource): Promise<void> {
  const [{ inbox, topic }] = parts
  counts.replaced += Number((await tx.run(forgetEventsStatement(inbox.names, topic, before?.lastId))).rows[0]?.[0])
  for (const statement of forgetRecordStatements(inbox.names, topic)) await tx.run(statement)
}

/** All topics of an outbox come from one snapshot. */
async function copyTopics(
  tx: SqlSession,
  states: readonly TopicState[],
  { total, settledIds }: Replacement,
  source: CopySource,
): Promise<void> {
  const { parts } = states[0] as TopicState
  const { tell } = parts[0]
  tell('copy', 0, total)
  await eachOutbox(parts, (first, index) =>
    source.onSnapshot(first, async (snapshot) => {
      for (const state of states) {
        const [part, { counts }] = [state.parts[index] as Backfill, state]
        const repeats = await repeatsOf(snapshot, part, state.past, source)
        counts.replaced += repeats.absent
        const afterId = await storeCopies(tx, snapshot, part, {
          settledId: settledIds[index] as string,
          // With several outboxes, nothing says whose row ids a replaced origin has, so the inbox holds its late messages.
          origins: [...new Set([part.origin, ...(parts.length === 1 ? part.replaces : [])])],
          repeats,
          onPage(copied, repeated) {
            counts.copied += copied
            counts.repeated += repeated
            tell('copy', sumOf(states, 'copied'), Math.max(sumOf(states, 'copied'), total))
          },
        })
        state.afterId ??= afterId
      }
    }),
  )
}

async function repeatsOf(
  snapshot: SqlSession,
  part: Backfill,
  past: Past | undefined,
  source: CopySource,
): Promise<Repeats> {
  if (past === undefined) return noRepeats
  if (part.query === undefined) return repeatsOfEvents(part, past)
  // The list is missing if the first event of the topic has taken effect only a moment ago.
  return repeatsOfRows(part, past, source.unhandled?.get(part) ?? (await listUnhandled(snapshot, part, past)))
}

async function finishTopic(
  tx: SqlSession,
  { parts, counts, afterId = '0' }: TopicState,
  follows: readonly string[] | null,
  { before }: CopySource,
): Promise<void> {
  const [part] = parts
  const { inbox, topic, query } = part
  if (parts.length > 1) await joinOutboxes(tx, part, afterId)
  requireEvents(part, counts.copied)
  if (before !== undefined) {
    const { repeated, replaced } = await keepLaterEvents(tx, part, before, afterId)
    counts.copied += repeated
    counts.repeated += repeated
    counts.replaced += replaced
  }
  const backfill = { topic, isFromQuery: query !== undefined, copied: counts.copied, afterId, follows }
  await tx.run(recordBackfillStatement(inbox.names, backfill))
}
