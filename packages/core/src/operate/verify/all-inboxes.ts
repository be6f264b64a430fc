import type { EventKind } from '../../contract/handler-set.ts'
import { named } from '../../kit/wording.ts'
import { expiredSentence } from '../inspect/expired.ts'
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
  readonly unseen: (from?: Date) => Promise<{ unseen: string[]; expired: ShardEnd[] }>
}

export async function openAllInboxes(
  ends: ShardEnds,
  filter: ComparisonFilter,
  options: Parameters<typeof openComparison>[2] = {},
): Promise<AllInboxes> {
  const inboxes: ComparedInbox[] = []
  for (const end of ends.inboxes) inboxes.push({ ...(await openComparison(end, filter, options)), end })
  const judges = inboxes.map(judgeOf)
  const unseenTypes = new Set(filter.types)
  return {
    inboxes,
    isOfTopics: (kind) => inboxes.some(({ isOfTopics }) => isOfTopics(kind)),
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
      const expired = await expiredOutboxes(ends.outboxes, from)
      const unseen = [
        ...[...expired].map(([end, sentence]) =>
          about(end, `${sentence} Deleted events cannot be compared or repaired.`),
        ),
        ...inboxes.map(
          ({ end, history }) =>
            history.deployments.length === 0 &&
            about(
              end,
              'The inbox has no record of its handlers, so an absent event counts as missing only if an older event of its type was handled.',
            ),
        ),
        unseenTypes.size > 0 && `No event of ${named('type', [...unseenTypes])} was found. Check the spelling.`,
        ends.outboxes.length > 1 && 'The order of a key is known only within each outbox.',
      ]
      return { unseen: unseen.filter((sentence) => sentence !== false), expired: [...expired.keys()] }
    },
  }
}

/** Finds the outboxes that may have deleted events since `from`, each with the sentence that says so. */
export async function expiredOutboxes(
  outboxes: readonly ShardEnd[],
  from: Date | undefined,
): Promise<Map<ShardEnd, string>> {
  const expired = new Map<ShardEnd, string>()
  for (const end of outboxes) {
    const sentence = await withReading(end, end, (session) =>
      expiredSentence(session, end.names, { isInbox: false, from }),
    )
    if (sentence !== undefined) expired.set(end, sentence)
  }
  return expired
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
