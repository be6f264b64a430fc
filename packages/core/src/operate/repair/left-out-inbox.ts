import { OutboxError } from '../../contract/errors.ts'
import type { EventKind } from '../../contract/handler-set.ts'
import { plural } from '../../kit/wording.ts'
import type { InboxEntry } from '../verify/unlisted.ts'
import { KeyCounts } from './key-counts.ts'
import type { RepairReport } from './repair-options.ts'
import { isRepairable, type JudgedEvent, type PlanRules } from './repair-plan.ts'

/** What a repair knows about the consumer before it reads an outbox. */
export interface ConsumerLayout extends Pick<PlanRules, 'copiesHistory' | 'givesUpUnknown'> {
  readonly isCompared: (kind: EventKind) => boolean
  /** The names of the streams, topics or queues that the given inboxes read. */
  readonly sources: readonly string[]
  /** The topics of which the given inboxes have ever received an event. */
  readonly receivedTopics: readonly string[]
  readonly hasSeveralOutboxes: boolean
  readonly hasRoute: boolean
}

interface SeenEvent extends Pick<JudgedEvent, 'outcome'> {
  readonly sent: Pick<JudgedEvent['sent'], 'topic' | 'type' | 'hash' | 'at'>
  readonly received: Pick<JudgedEvent['received'], 'state'>
}

/** The times are in microseconds. */
interface GapPeriod {
  readonly from: number
  readonly until: number
}

/** A sign of another inbox. */
export interface InboxSign {
  readonly sentence: string
  /** The sign counts only if the inbox has an event that was created in this period. Without a topic, any event will do. */
  readonly needsEvent?: GapPeriod & { readonly topic: string | undefined }
}

/** Whether these events of the inbox include the event that a sign needs. */
export function isConfirmedBy({ needsEvent: needed }: InboxSign, events: readonly InboxEntry[]): boolean {
  return events.some(
    ({ topic, createdAt }) =>
      needed !== undefined && createdAt > needed.from && createdAt < needed.until && topic === (needed.topic ?? topic),
  )
}

interface TopicPattern {
  hasReceived: boolean
  lacksOldest: boolean
  /** A gap is a series of missing events. This one began after the last received event. */
  openGap?: GapPeriod | undefined
  longestGap?: GapPeriod
  gaps: number
  readonly gapsByKey: KeyCounts
}

const lengthOf = (gap: GapPeriod | undefined): number => (gap === undefined ? 0 : gap.until - gap.from)

/**
 * Keys travel at different speeds, so even one loss can leave several gaps. Many are accepted if the only inbox reads the topic under
 * its own name, because another inbox is unlikely then.
 */
const gapsOfALoss = { wholeTopic: 100, otherwise: 2 }

/** What follows the topic in names such as `orders.a`, `orders-eu`, `orders_shard_3` and `orders-0.fifo`. */
const shardSuffix = /^[.:_-](shard[.:_-]?)?(\d{1,2}|[a-z]{1,2})(\.fifo)?$/i

/**
 * Looks for signs that the events which one inbox lacks of one outbox are in an inbox that the repair was not given. It does no I/O.
 *
 * An inbox does not know its siblings, so there is no proof. But a loss takes all events of a period, which leaves one gap. Another
 * inbox takes its share while this inbox goes on receiving. If that share is some of the keys, it leaves many gaps. If it is an outbox or
 * a topic, it leaves one gap, during which other events arrived.
 */
export class LeftOutInbox {
  readonly #layout: ConsumerLayout
  readonly #topics = new Map<string, TopicPattern>()
  readonly #theInbox: string

  constructor(layout: ConsumerLayout, label = '') {
    this.#layout = layout
    this.#theInbox = layout.hasRoute ? `The inbox ${label}` : 'The inbox'
  }

  /** Takes the events that are meant for this inbox by rising id, including those from before the period to repair. */
  add({ sent, received, outcome }: SeenEvent): void {
    const pattern = this.#patternOf(sent.topic)
    if (received.state !== 'absent') {
      pattern.hasReceived = true
      pattern.openGap = undefined
      // A later event shows that the first key of a gap belongs here. But among shards, that key may have moved here since.
      if (sent.hash !== null && !this.#layout.hasRoute) pattern.gaps -= pattern.gapsByKey.take(sent.hash)
    } else if (isRepairable(outcome, this.#layout) && this.#layout.isCompared(sent)) addMissing(pattern, sent)
  }

  /** Lists the signs that it has found for a topic of which the repair would copy events. */
  signsFor(topic: string, outbox = ''): InboxSign[] {
    const { hasSeveralOutboxes, hasRoute } = this.#layout
    const sentence = this.#signInAnyLayout(topic)
    if (sentence !== undefined) return [{ sentence }]
    return hasSeveralOutboxes || hasRoute ? this.#signsOfWholeShare(topic, outbox) : []
  }

  #signInAnyLayout(topic: string): string | undefined {
    const { sources, hasRoute } = this.#layout
    const { gaps } = this.#patternOf(topic)
    const ofTopic = `of the topic ${JSON.stringify(topic)}`
    if (gaps > gapsOfALoss[sources.includes(topic) && !hasRoute ? 'wholeTopic' : 'otherwise'])
      return `The missing events ${ofTopic} lie in ${plural(gaps, 'separate gap')} between received events of other keys, while a loss usually leaves one gap.`
    const shards = sources.filter((name) => name.startsWith(topic) && shardSuffix.test(name.slice(topic.length)))
    if (!hasRoute && shards.length === 1)
      return `The inbox reads ${JSON.stringify(shards[0])}, which may be only one shard ${ofTopic}.`
    return undefined
  }

  /** A broker often loses only one topic. So other topics count as evidence only if a route could have divided the events by topic. */
  #signsOfWholeShare(topic: string, outbox: string): InboxSign[] {
    const { receivedTopics, hasRoute, copiesHistory } = this.#layout
    const { hasReceived, lacksOldest, openGap, longestGap } = this.#patternOf(topic)
    const events = `the events of the topic ${JSON.stringify(topic)} in the outbox ${outbox}`
    if (!hasReceived && receivedTopics.some((each) => hasRoute || each === topic))
      return [{ sentence: `${this.#theInbox} has none of ${events}, although the consumer has received other events.` }]
    // Without a route this is usual, because a new consumer lacks the events that the broker had deleted before its start.
    if (hasRoute && lacksOldest && !copiesHistory)
      return [{ sentence: `${this.#theInbox} lacks the oldest of ${events}, which an earlier inbox may have handled.` }]
    const gaps = [...new Set([openGap, longestGap])].filter((gap) => gap !== undefined)
    return gaps.map((gap) => ({
      sentence: `${this.#theInbox} lacks ${events} from ${timeOf(gap.from)} to ${timeOf(gap.until)}, while other events still arrived.`,
      needsEvent: { ...middleOf(gap), topic: hasRoute ? undefined : topic },
    }))
  }

  #patternOf(topic: string): TopicPattern {
    return this.#topics.getOrInsertComputed(topic, () => ({
      hasReceived: false,
      lacksOldest: false,
      gaps: 0,
      gapsByKey: new KeyCounts(),
    }))
  }
}

function addMissing(pattern: TopicPattern, { at, hash }: SeenEvent['sent']): void {
  if (pattern.openGap === undefined) {
    pattern.gaps += 1
    if (hash !== null) pattern.gapsByKey.add(hash)
  }
  pattern.lacksOldest ||= !pattern.hasReceived
  pattern.openGap = { from: pattern.openGap?.from ?? at, until: at }
  if (lengthOf(pattern.openGap) > lengthOf(pattern.longestGap)) pattern.longestGap = pattern.openGap
}

/** Relays do not publish in step, so a loss begins and ends at slightly different times for each outbox. */
function middleOf(gap: GapPeriod): GapPeriod {
  const margin = lengthOf(gap) / 4
  return { from: gap.from + margin, until: gap.until - margin }
}

const timeOf = (micros: number): string => new Date(micros / 1000).toISOString()

/** Takes the report of a dry run. */
export function refuseLeftOutInbox({ signOfOtherInbox }: RepairReport): void {
  if (signOfOtherInbox === undefined) return
  throw new OutboxError(
    'OPTIONS_INVALID',
    `The missing events may belong to another inbox of this consumer, and would then take effect twice. ${signOfOtherInbox} Nothing was changed. If no other inbox can have or receive these events, set trustInboxes. If the consumer has or had more inboxes, give all of them to repairShards, including retired ones.`,
  )
}
