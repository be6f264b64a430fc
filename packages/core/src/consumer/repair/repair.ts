import { randomUUID } from 'node:crypto'
import {
  checkOptions,
  choiceOption,
  fillDefaults,
  listOption,
  refuseProblems,
  required,
  schemaOption,
} from '../../kit/option-table.ts'
import { listener } from '../../kit/user-functions.ts'
import { named } from '../../kit/wording.ts'
import { currentDeployments } from '../../operate/inspect/record.ts'
import type { WatchedPath } from '../../operate/path-places.ts'
import { partsOf, type WatchedOutbox, watchedTable } from '../../operate/watched-outbox.ts'
import { type AllInboxes, openAllInboxes } from '../../operate/verify/all-inboxes.ts'
import { endsOf, onKeptConnections, type ShardEnd, type ShardEnds } from '../../operate/verify/shards.ts'
import { doubtsOf } from '../../operate/verify/unlisted.ts'
import { countOnlyInInbox, otherOutboxLines, refuseDoubtfulOutbox } from './doubtful-outbox.ts'
import { type ConsumerLayout, refuseLeftOutInbox } from './left-out-inbox.ts'
import { type OutboxExtent, readExtent, type RepairedOutbox, repairFromOutbox } from './repair-from-outbox.ts'
import {
  type RepairOptions,
  type RepairReport,
  type RepairShardsOptions,
  repairShardsTable,
  repairTable,
} from './repair-options.ts'
import { RepairTotals } from './repair-totals.ts'
import { requireRepairable } from './require-repairable.ts'
import { refuseDoubtfulRouting, Routing } from './routing.ts'

/**
 * Copies the events that a consumer lacks from the outbox straight into its inbox, in order. It needs no broker, and no other
 * consumer sees anything. It also copies events that may still wait at the broker, because the inbox drops their duplicates later.
 * Afterwards it requeues the held events that had failed without an earlier event of their key.
 *
 * It is safe while the consumer runs. After an interruption, call it again with the same options. It uses two connections.
 * If the consumer has several inboxes, use `repairShards`, because the events of the other inboxes look lost to this function.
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
  return connectAndRepair('repairConsumer', { outboxes: [partsOf(outbox)], inboxes: [partsOf(inbox)] }, options)
}

/**
 * Works like `repairConsumer` for several outboxes, and for a consumer that has an inbox in each of several databases. It copies an
 * event only if no inbox has it or may have purged it, and only into the inbox that `route` names.
 *
 * It changes nothing if a database cannot be read, or if `route` is wrong or has no answer for a missing event.
 *
 * @throws OutboxError as `repairConsumer`.
 */
export async function repairShards(path: WatchedPath, options: RepairShardsOptions): Promise<RepairReport> {
  const ends = endsOf('repairShards', path)
  const fromOutboxes = listOption(choiceOption(...ends.outboxes.flatMap(({ label }) => label ?? [])))
  checkOptions('repairShards', options, { ...repairShardsTable, fromOutboxes })
  return connectAndRepair('repairShards', ends, options)
}

function connectAndRepair(
  caller: string,
  { outboxes, inboxes }: ShardEnds,
  options: RepairShardsOptions,
): Promise<RepairReport> {
  if (options.missingSince !== undefined && options.publishedFrom !== undefined)
    refuseProblems(caller, [{ path: 'missingSince', message: 'cannot be combined with publishedFrom' }])
  const { statementTimeoutMs, dryRun } = fillDefaults(options, repairShardsTable)
  const limited = (end: ShardEnd): ShardEnd => ({ ...end, statementTimeoutMs })
  // Even in one database there are two connections, because the outbox is read during transactions in the inbox.
  return onKeptConnections(outboxes, (keepOutbox) =>
    onKeptConnections(inboxes, async (keepInbox) => {
      const ends = {
        outboxes: outboxes.map(keepOutbox).map(limited),
        inboxes: inboxes.map(keepInbox).map(limited),
      }
      await requireRepairable(ends, { dryRun })
      const extents = await readExtents(caller, ends, options)
      const opened = { ends, extents, all: await openAllInboxes(ends, options) }
      return !dryRun && (await needsPreview(opened, options))
        ? previewAndRepair(opened, options)
        : repair(opened, options)
    }),
  )
}

interface OpenedRepair {
  readonly ends: ShardEnds
  readonly extents: readonly OutboxExtent[]
  readonly all: AllInboxes
}

async function readExtents(
  caller: string,
  { outboxes }: ShardEnds,
  options: RepairShardsOptions,
): Promise<OutboxExtent[]> {
  const extents: OutboxExtent[] = []
  for (const outbox of outboxes)
    if (options.fromOutboxes?.includes(outbox.label ?? '') ?? true) extents.push(await readExtent(outbox))
  const path = options.publishedFrom === undefined ? 'missingSince' : 'publishedFrom'
  const from = options[path]
  if (from !== undefined && extents.every(({ beganAt }) => 1000 * from.getTime() > beganAt))
    refuseProblems(caller, [{ path, message: `must not be in the future, but is ${from.toISOString()}` }])
  return extents
}

/** Whether the outbox, the inboxes or the routing may be wrong. */
async function needsPreview({ ends, all }: OpenedRepair, options: RepairShardsOptions): Promise<boolean> {
  const { trustOutbox = false, trustInboxes = false, route, signal } = options
  if (!trustInboxes || new Routing(ends.inboxes, route).isNeeded) return true
  if (trustOutbox) return false
  const outboxes = ends.outboxes.map((end) => ({ end, keptFrom: () => 0 }))
  // This count is quick, and usually 0. Only a dry run can tell whether such events belong to the topics that would be copied.
  return (await countOnlyInInbox({ outboxes, inboxes: all.inboxes, isCounted: all.isOfTopics }, signal)).certain > 0
}

/** Makes a dry run first, so that a refusal comes before the first change. Each run is one half of the progress. */
async function previewAndRepair(opened: OpenedRepair, options: RepairShardsOptions): Promise<RepairReport> {
  const { trustOutbox = false, onProgress } = options
  const preview = await repair(opened, {
    ...options,
    dryRun: true,
    onProgress: ({ share }) => onProgress?.({ share: share / 2, copied: 0 }),
  })
  if (!trustOutbox) refuseDoubtfulOutbox(preview)
  refuseDoubtfulRouting(preview.routing)
  refuseLeftOutInbox(preview)
  return repair(opened, {
    ...options,
    onProgress: ({ share, copied }) => onProgress?.({ share: (1 + share) / 2, copied }),
  })
}

function layoutOf({ ends, all }: OpenedRepair, { route, publishedFrom }: RepairShardsOptions): ConsumerLayout {
  const histories = all.inboxes.map(({ history }) => history)
  const sources = histories.flatMap((history) => currentDeployments(history)).flatMap((each) => each.sources ?? [])
  return {
    isCompared: all.isCompared,
    copiesHistory: publishedFrom !== undefined,
    sources: [...new Set(sources.map(({ name }) => name))],
    receivedTopics: histories.flatMap(({ arrivals }) => arrivals.map(({ topic }) => topic)),
    hasSeveralOutboxes: ends.outboxes.length > 1,
    hasRoute: route !== undefined,
  }
}

/** A repair keeps no state of its own. It copies from the oldest event on, so a second run finds exactly the rest missing. */
async function repair(opened: OpenedRepair, options: RepairShardsOptions): Promise<RepairReport> {
  const { ends, extents, all } = opened
  const { actor, dryRun, trustOutbox, trustInboxes, statementTimeoutMs, signal, onProgress, route, ...filter } =
    fillDefaults(options, repairShardsTable)
  const entry = {
    action: randomUUID(),
    actor,
    verb: 'repair',
    filter: JSON.stringify({ ...filter, ...(trustOutbox && { trustOutbox }) }),
  }
  const from = filter.publishedFrom ?? filter.missingSince
  const [routing, totals] = [new Routing(ends.inboxes, route), new RepairTotals()]
  const run = {
    all,
    routing,
    totals,
    entry,
    from,
    layout: layoutOf(opened, options),
    dryRun,
    statementTimeoutMs,
    signal,
  }
  const progress = listener('onProgress', onProgress)
  const repaired: RepairedOutbox[] = []
  for (const [index, extent] of extents.entries()) {
    const onPage = (share: number): void => progress({ share: (index + share) / extents.length, copied: totals.copied })
    repaired.push(await repairFromOutbox(extent, run, onPage))
  }

  const found = totals.report()
  const copiedTopics = new Set(found.kinds.map(({ topic }) => topic))
  const outboxes = ends.outboxes.map((end) => repaired.find((each) => each.end === end) ?? { end })
  // Without copies there is nothing to refuse. But the lost events may then be in an outbox that was not given.
  const hasCopies = copiedTopics.size > 0
  const isCounted: AllInboxes['isOfTopics'] = hasCopies ? ({ topic }) => copiedTopics.has(topic) : all.isOfTopics
  const unlisted = dryRun
    ? await countOnlyInInbox({ outboxes, inboxes: all.inboxes, isCounted }, signal)
    : { certain: 0, possible: 0 }
  const [signOfOtherInbox] = dryRun && !trustInboxes ? repaired.flatMap((each) => each.signsOfOtherInbox) : []
  return {
    action: entry.action,
    dryRun,
    finished: signal?.aborted !== true,
    ...found,
    ...(dryRun && { unlisted: hasCopies ? unlisted.certain : 0 }),
    ...(signOfOtherInbox !== undefined && { signOfOtherInbox }),
    ...(routing.isNeeded && { routing: routing.report() }),
    unseen: [
      ...doubtsOf(unlisted),
      ...(hasCopies ? [] : otherOutboxLines(unlisted)),
      ...(await unseenBy(all, repaired, from)),
    ],
  }
}

async function unseenBy(
  all: AllInboxes,
  repaired: readonly RepairedOutbox[],
  from: Date | undefined,
): Promise<string[]> {
  const { unseen, expired } = await all.unseen(from)
  const topics = new Set(
    repaired.flatMap(({ end, missingTheirOldest }) => (expired.includes(end) ? missingTheirOldest : [])),
  )
  if (topics.size === 0) return unseen
  return [
    ...unseen,
    `Even the oldest event of ${named('topic', [...topics])} in the outbox is missing, so the loss may have begun earlier. No later check can notice that. Compare the consumer's tables with the producer's tables for the time before.`,
  ]
}
