import { randomUUID } from 'node:crypto'
import type { EventKind } from '../../contract/handler-set.ts'
import { checkOptions, fillDefaults, refuseProblems, required, schemaOption } from '../../kit/option-table.ts'
import { listener } from '../../kit/user-functions.ts'
import { noop } from '../../kit/waits.ts'
import { named } from '../../kit/wording.ts'
import { partsOf, type WatchedOutbox, watchedTable } from '../../operate/watched-outbox.ts'
import { type Comparison, openComparison } from '../../operate/verify/comparison.ts'
import { sentRows } from '../../operate/verify/deliveries.sql.ts'
import { askEnd, type End, onOneConnection } from '../../operate/verify/read-ends.ts'
import { splitBySize } from '../receive/message-size.ts'
import { countOnlyInInbox, refuseDoubtfulOutbox } from './doubtful-outbox.ts'
import { heldKeysStatement, readHeldKeys } from './held-events.sql.ts'
import { HeldEvents } from './held-events.ts'
import { InboxChanges } from './inbox-changes.ts'
import { extentStatement, type CandidateEvent, nextEventsStatement, readCandidateEvents } from './read-outbox.sql.ts'
import { type RepairOptions, type RepairReport, repairTable } from './repair-options.ts'
import { type PlannedCopy, RepairPlan } from './repair-plan.ts'
import { requireRepairable } from './require-repairable.ts'

/** A payload is in memory about ten times on its way from one database to the other, so batches are small. */
const batchBytes = 1024 * 1024

/**
 * Copies the events that a consumer lacks from the outbox straight into its inbox, in order. It needs no broker, and no other
 * consumer sees anything. It also copies events that may still wait at the broker, because the inbox drops their duplicates later.
 * Afterwards it requeues the held events that had failed without an earlier event of their key.
 *
 * It is safe while the consumer runs. After an interruption, call it again with the same options. It uses two connections.
 *
 * @throws OutboxError OPTIONS_INVALID, SCHEMA_MISSING, SCHEMA_BEHIND, SCHEMA_DENIED, DATABASE_UNREACHABLE, STATEMENT_TIMEOUT.
 */
export async function repairConsumer(
  outbox: WatchedOutbox,
  inbox: Required<WatchedOutbox>,
  options: RepairOptions,
): Promise<RepairReport> {
  checkOptions('repairConsumer', outbox, watchedTable)
  checkOptions('repairConsumer', inbox, { ...watchedTable, schema: required(schemaOption()) })
  checkOptions('repairConsumer', options, repairTable)
  if (options.missingSince !== undefined && options.publishedFrom !== undefined)
    refuseProblems('repairConsumer', [{ path: 'missingSince', message: 'cannot be combined with publishedFrom' }])
  const { statementTimeoutMs } = fillDefaults(options, repairTable)
  // Even in one database there are two connections, because the outbox is read during transactions in the inbox.
  return onOneConnection(outbox.client, (ofOutbox) =>
    onOneConnection(inbox.client, (ofInbox) =>
      repair(
        { ...partsOf(outbox), client: ofOutbox, statementTimeoutMs },
        { ...partsOf(inbox), client: ofInbox, statementTimeoutMs },
        options,
      ),
    ),
  )
}

/** A repair keeps no state of its own. It copies from the oldest event on, so a second run finds exactly the rest missing. */
async function repair(outbox: End, inbox: End, options: RepairOptions): Promise<RepairReport> {
  const { actor, dryRun, trustOutbox, statementTimeoutMs, signal, onProgress, ...filter } = fillDefaults(
    options,
    repairTable,
  )
  const from = filter.publishedFrom ?? filter.missingSince
  const fromMicros = (from?.getTime() ?? -Infinity) * 1000
  await requireRepairable(outbox, inbox, { dryRun })
  const [firstId, lastId, beganAt] = (await askEnd(outbox, extentStatement(outbox.names)))[0] as [
    string,
    string,
    string,
  ]
  if (from !== undefined && fromMicros > Number(beganAt)) {
    const path = from === filter.publishedFrom ? 'publishedFrom' : 'missingSince'
    refuseProblems('repairConsumer', [{ path, message: `must not be in the future, but is ${from.toISOString()}` }])
  }
  const comparison = await openComparison(outbox, inbox, filter)
  const search = { outbox, inbox: { ...inbox, signal }, history: comparison.history }
  const ofAnyTime = (kind: EventKind): number => (comparison.isOfTopics(kind) ? 0 : Infinity)
  // This count is quick, and usually 0. Only a dry run can tell whether such events belong to the topics that would be copied.
  if (!dryRun && !trustOutbox && (await countOnlyInInbox(search, ofAnyTime)) > 0)
    refuseDoubtfulOutbox(await repair(outbox, inbox, { ...options, dryRun: true, onProgress: noop }))
  const held = new HeldEvents(readHeldKeys(await askEnd(inbox, heldKeysStatement(inbox.names))))
  const plan = new RepairPlan({
    beganAt: Number(beganAt),
    copiesHistory: filter.publishedFrom !== undefined,
    isSelected: (sent) => comparison.isCompared(sent) && sent.at >= fromMicros,
    held,
  })
  const entry = {
    action: randomUUID(),
    actor,
    verb: 'repair',
    filter: JSON.stringify({ ...filter, ...(trustOutbox && { trustOutbox }) }),
  }
  const changes = new InboxChanges(outbox, { ...inbox, statementTimeoutMs }, comparison, entry)
  const progress = listener('onProgress', onProgress)
  const done = { copied: 0, requeued: 0 }
  const [allTopics, comparedTopics] = [new Set<string>(), new Set<string>()]
  const isAborted = (): boolean => signal?.aborted === true

  async function copy(copies: readonly PlannedCopy[]): Promise<void> {
    for (const batch of splitBySize(copies, sentRows, ({ bytes }) => bytes, batchBytes))
      if (!isAborted()) done.copied += dryRun ? batch.length : await changes.copy(batch.map(({ id }) => id))
  }

  for await (const { page, share } of pagesOf(outbox, firstId, lastId)) {
    if (isAborted()) break
    const ofConsumer = page.filter(comparison.isOfTopics)
    for (const { topic } of page) allTopics.add(topic)
    for (const { topic } of ofConsumer) comparedTopics.add(topic)
    const judged = await comparison.judge(ofConsumer)
    await copy(plan.next(judged.map((each, index) => ({ ...each, sent: ofConsumer[index] as CandidateEvent }))))
    progress({ share, copied: done.copied })
  }
  await copy(plan.rest())
  // Held events are released last. Until all copies have their places, they keep the later events of their keys waiting.
  for (const ids of splitBySize([...held.toMove], sentRows, () => 0))
    if (!dryRun && !isAborted()) await changes.move(ids)
  for (const ids of splitBySize(held.toRequeue, sentRows, () => 0))
    if (!isAborted()) done.requeued += dryRun ? ids.length : await changes.requeue(ids)

  const totals = plan.totals()
  const copiedTopics = new Set(totals.kinds.map(({ topic }) => topic))
  const keptFrom = ({ topic }: EventKind): number => (copiedTopics.has(topic) ? plan.keptFrom(topic) : Infinity)
  const unlisted = dryRun && copiedTopics.size > 0 ? await countOnlyInInbox(search, keptFrom) : 0
  return {
    action: entry.action,
    dryRun,
    finished: !isAborted(),
    ...done,
    ...totals,
    ...(dryRun && { unlisted }),
    otherTopics: [...allTopics].filter((topic) => !comparedTopics.has(topic)).sort(),
    unseen: await unseenBy(comparison, plan, from),
  }
}

async function unseenBy(comparison: Comparison, plan: RepairPlan, from: Date | undefined): Promise<string[]> {
  const { unseen, hasExpired } = await comparison.unseen(from)
  const topics = plan.topicsMissingTheirOldest()
  if (!hasExpired || topics.length === 0) return unseen
  return [
    ...unseen,
    `Even the oldest event of ${named('topic', topics)} in the outbox is missing, so the loss may have begun earlier. No later check can notice that. Compare the consumer's tables with the producer's tables for the time before.`,
  ]
}

/** Reads the outbox from the oldest event to the newest. `share` is the part that has been read. */
async function* pagesOf(
  outbox: End,
  firstId: string,
  lastId: string,
): AsyncGenerator<{ page: CandidateEvent[]; share: number }> {
  for (let after = '0'; after !== lastId; ) {
    const page = readCandidateEvents(await askEnd(outbox, nextEventsStatement(outbox.names, after, lastId)))
    after = page.at(-1)?.id ?? lastId
    yield { page, share: (Number(after) - Number(firstId) + 1) / (Number(lastId) - Number(firstId) + 1) }
  }
}
