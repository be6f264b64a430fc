import type { EventKind } from '../../contract/handler-set.ts'
import { named } from '../../kit/wording.ts'
import { isEvent } from '../../postgres/schema/rows.sql.ts'
import { keepsNothing } from '../../postgres/schema/vocabulary.ts'
import { type Deletions, readDeletions } from '../inspect/expired.ts'
import type { ShortRetention } from '../inspect/short-retention.ts'
import { withReading } from '../reading.ts'
import {
  type Comparison,
  type ComparisonFilter,
  type JudgedDelivery,
  oncePerKind,
  openComparison,
} from './comparison.ts'
import type { SentRow } from './deliveries.sql.ts'
import { isBlindSpot } from './expectation.ts'
import { joinDeliveries, type JointDelivery } from './joint-delivery.ts'
import type { ShardEnd, ShardEnds } from './shards.ts'

export interface ComparedInbox extends Comparison {
  readonly end: ShardEnd
}

/** Compares events with all inboxes of a consumer. Each inbox is judged by its own record and its own purges. */
export interface AllInboxes extends Pick<Comparison, 'isOfTopics' | 'isCompared'> {
  readonly inboxes: readonly ComparedInbox[]
  readonly judge: (page: readonly SentRow[], dueAt?: number) => Promise<JointDelivery[]>
  /** Says what a comparison of the events since `from` could not see. Call it after `isCompared` has seen those events. */
  readonly unseen: (from?: Date) => Promise<Unseen>
}

interface Unseen {
  readonly unseen: string[]
  readonly expired: ShardEnd[]
  /** The shortest retention of an outbox, if it is short and does not cover the compared period. */
  readonly short: ShortRetention | undefined
}

export async function openAllInboxes(
  ends: ShardEnds,
  filter: ComparisonFilter,
  options: Parameters<typeof openComparison>[2] = {},
): Promise<AllInboxes> {
  const inboxes: ComparedInbox[] = []
  for (const end of ends.inboxes) inboxes.push({ ...(await openComparison(end, filter, options)), end })
  const judges = inboxes.map(judgeOf)
  const received = inboxes.flatMap(({ history }) =>
    history.arrivals.filter((kind) => isEvent(kind)).map(({ topic }) => topic),
  )
  const unseenTypes = new Set(filter.types)
  const isOfTopics: AllInboxes['isOfTopics'] = (kind) => inboxes.some((inbox) => inbox.isOfTopics(kind))
  return {
    inboxes,
    isOfTopics,
    isCompared(kind) {
      if (kind.type !== null) unseenTypes.delete(kind.type)
      return inboxes.some(({ isCompared }) => isCompared(kind))
    },
    async judge(page, dueAt) {
      const answers: JudgedDelivery[][] = []
      for (const judge of judges) answers.push(await judge(page, dueAt))
      return page.map((_, index) => joinDeliveries(answers.map((answer) => answer[index] as JudgedDelivery)))
    },
    async unseen(from) {
      const deleted = await deletionsOf(ends.outboxes, from, (ruled) =>
        [...(filter.topics ?? []), ...received, ...ruled].filter((topic) => isOfTopics({ topic, type: null })),
      )
      const [short] = deleted
        .flatMap((each) => each.short ?? [])
        .sort((a, b) => a.retainPublishedMs - b.retainPublishedMs)
      const unseen = [
        ...deleted.map(
          ({ end, sentence }) =>
            sentence !== undefined && about(end, `${sentence} Deleted events cannot be compared or repaired.`),
        ),
        ...inboxes.map(
          ({ end, history }) =>
            history.deployments.length === 0 &&
            about(
              end,
              'The inbox has no record of its handlers, so an absent event counts as missing only if an older event of its type was handled.',
            ),
        ),
        unseenTypes.size > 0 &&
          !keepsNothing(short) &&
          `No event of ${named('type', [...unseenTypes])} was found. Check the spelling.`,
        ends.outboxes.length > 1 && 'The order of a key is known only within each outbox.',
      ]
      return {
        unseen: unseen.filter((sentence) => sentence !== false),
        expired: deleted.flatMap(({ end, hasExpired }) => (hasExpired ? end : [])),
        short,
      }
    },
  }
}

/** Finds out for each outbox what it may have deleted since `from`. */
async function deletionsOf(
  outboxes: readonly ShardEnd[],
  from: Date | undefined,
  topicsOf: Parameters<typeof readDeletions>[3],
): Promise<(Deletions & { readonly end: ShardEnd })[]> {
  const found = []
  for (const end of outboxes) {
    const asked = { isInbox: false, from }
    found.push({
      end,
      ...(await withReading(end, end, (session) => readDeletions(session, end.names, asked, topicsOf))),
    })
  }
  return found
}

const about = ({ label }: ShardEnd, sentence: string): string =>
  label === undefined ? sentence : `${label}: ${sentence}`

/** An inbox is also asked about topics that only its siblings are known to read. Its own start says nothing about those topics. */
function judgeOf({ judge, isOfTopics, history }: Comparison): Comparison['judge'] {
  const mayRead = oncePerKind(
    (kind: EventKind) => history.deployments.length === 0 || isBlindSpot(history, kind, 'record'),
  )
  return async (page, dueAt) =>
    (await judge(page, dueAt)).map((delivery) =>
      ['missing', 'unknown'].includes(delivery.outcome) && !isOfTopics(delivery.sent)
        ? { ...delivery, outcome: mayRead(delivery.sent) ? 'unknown' : 'unwanted' }
        : delivery,
    )
}
