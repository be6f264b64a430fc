import { randomUUID } from 'node:crypto'
import { checkOptions, fillDefaults, refuseProblems, required, schemaOption } from '../../kit/option-table.ts'
import { listener } from '../../kit/user-functions.ts'
import { partsOf, type WatchedOutbox, watchedTable } from '../../operate/watched-outbox.ts'
import { openComparison } from '../../operate/verify/comparison.ts'
import { sentRows } from '../../operate/verify/deliveries.sql.ts'
import { askEnd, type End, onOneConnection } from '../../operate/verify/read-ends.ts'
import { inBatches } from '../receive/message-size.ts'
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
  const { actor, dryRun, statementTimeoutMs, signal, onProgress, ...filter } = fillDefaults(options, repairTable)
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
  const held = new HeldEvents(readHeldKeys(await askEnd(inbox, heldKeysStatement(inbox.names))))
  const plan = new RepairPlan({ beganAt: Number(beganAt), copiesHistory: filter.publishedFrom !== undefined, held })
  const entry = { action: randomUUID(), actor, verb: 'repair', filter: JSON.stringify(filter) }
  const changes = new InboxChanges(outbox, { ...inbox, statementTimeoutMs }, comparison, entry)
  const progress = listener('onProgress', onProgress)
  const done = { copied: 0, requeued: 0 }
  const [allTopics, comparedTopics] = [new Set<string>(), new Set<string>()]
  const isAborted = (): boolean => signal?.aborted === true

  async function copy(copies: readonly PlannedCopy[]): Promise<void> {
    for (const batch of inBatches(copies, sentRows, ({ bytes }) => bytes, batchBytes))
      if (!isAborted()) done.copied += dryRun ? batch.length : await changes.copy(batch.map(({ id }) => id))
  }

  for await (const { page, share } of pagesOf(outbox, firstId, lastId)) {
    if (isAborted()) break
    const ofConsumer = page.filter(comparison.isCompared)
    for (const { topic } of page) allTopics.add(topic)
    for (const { topic } of ofConsumer) comparedTopics.add(topic)
    const compared = ofConsumer.filter((sent) => sent.at >= fromMicros)
    const judged = await comparison.judge(compared)
    await copy(plan.next(judged.map((each, index) => ({ ...each, sent: compared[index] as CandidateEvent }))))
    progress({ share, copied: done.copied })
  }
  await copy(plan.rest())
  // Held events are released last. Until all copies have their places, they keep the later events of their keys waiting.
  for (const ids of inBatches(held.toMove, sentRows, () => 0)) if (!dryRun && !isAborted()) await changes.move(ids)
  for (const ids of inBatches(held.toRequeue, sentRows, () => 0))
    if (!isAborted()) done.requeued += dryRun ? ids.length : await changes.requeue(ids)

  return {
    action: entry.action,
    dryRun,
    finished: !isAborted(),
    ...done,
    ...plan.totals(),
    otherTopics: [...allTopics].filter((topic) => !comparedTopics.has(topic)).sort(),
    unseen: await comparison.unseen(from),
  }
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
