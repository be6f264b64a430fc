import { OutboxError } from '../../contract/errors.ts'
import type { EventKind } from '../../contract/handler-set.ts'
import { plural } from '../../kit/wording.ts'
import { KeyCounts } from './key-counts.ts'
import type { RepairReport } from './repair-options.ts'
import { isCopyable, type JudgedEvent, type PlanRules } from './repair-plan.ts'

/** What a repair knows about the consumer before it reads an outbox. */
export interface ConsumerLayout extends Pick<PlanRules, 'copiesHistory'> {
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

/** Asks whether the inbox has an event that was created in a period. The times are in microseconds. */
export interface InboxQuestion {
  readonly from: number
  readonly until: number
  /** Without a topic, every event counts. */
  readonly topic: string | undefined
}

interface TopicPattern {
  hasReceived: boolean
  /** When the missing events after the last received event were published. */
  lastGap?: { readonly from: number; readonly until: number } | undefined
  /** A gap is a series of missing events. It no longer counts when a later event of its first key has arrived. */
  gaps: number
  readonly gapsByKey: KeyCounts
}

/**
 * Keys travel at different speeds, so even one loss can leave several gaps. Many are accepted if the only inbox reads the topic under
 * its own name, because another inbox is unlikely then.
 */
const gapsOfALoss = { wholeTopic: 100, otherwise: 2 }

/** What follows the topic in names such as `orders.a`, `orders-eu`, `orders_shard_3` and `orders-0.fifo`. */
const shardSuffix = /^[.:_-](shard[.:_-]?)?(\d{1,2}|[a-z]{1,2})(\.fifo)?$/i

/**
 * Looks for signs that the events which one inbox lacks of one outbox are in an inbox that the repair was not given.
 *
 * An inbox does not know its siblings, so there is no proof. But a loss takes all events of a period, which leaves one gap. Another
 * inbox takes its share while this inbox goes on receiving. If that share is some of the keys, it leaves many gaps. If it is an outbox or
 * a topic, it leaves one gap, during which other events arrived.
 */
export class LeftOutInbox {
  readonly #layout: ConsumerLayout
  readonly #topics = new Map<string, TopicPattern>()
  readonly #hasEvent: (question: InboxQuestion) => Promise<boolean>

  constructor(layout: ConsumerLayout, hasEvent: (question: InboxQuestion) => Promise<boolean>) {
    this.#layout = layout
    this.#hasEvent = hasEvent
  }

  /** Takes the events that are meant for this inbox by rising id, including those from before the period to repair. */
  add({ sent, received, outcome }: SeenEvent): void {
    const pattern = this.#patternOf(sent.topic)
    if (received.state !== 'absent') {
      pattern.hasReceived = true
      pattern.lastGap = undefined
      if (sent.hash !== null) pattern.gaps -= pattern.gapsByKey.take(sent.hash)
    } else if (isCopyable(outcome, this.#layout) && this.#layout.isCompared(sent)) {
      const { lastGap } = pattern
      pattern.lastGap = { from: lastGap?.from ?? sent.at, until: sent.at }
      if (lastGap !== undefined) return
      pattern.gaps += 1
      if (sent.hash !== null) pattern.gapsByKey.add(sent.hash)
    }
  }

  /** Describes the sign that it has found for a topic of which the repair would copy events. */
  async signFor(topic: string, outbox = ''): Promise<string | undefined> {
    const { sources, hasSeveralOutboxes, hasRoute } = this.#layout
    const { gaps } = this.#patternOf(topic)
    const ofTopic = `of the topic ${JSON.stringify(topic)}`
    if (gaps > gapsOfALoss[sources.includes(topic) && !hasRoute ? 'wholeTopic' : 'otherwise'])
      return `The missing events ${ofTopic} lie in ${plural(gaps, 'separate gap')} between received events of other keys, while a loss usually leaves one gap.`
    const shards = sources.filter((name) => name.startsWith(topic) && shardSuffix.test(name.slice(topic.length)))
    if (!hasRoute && shards.length === 1)
      return `The inbox reads ${JSON.stringify(shards[0])}, which may be only one shard ${ofTopic}.`
    if (!hasSeveralOutboxes && !hasRoute) return undefined
    return this.#signOfWholeShare(topic, `the events ${ofTopic} in the outbox ${outbox}`)
  }

  /** A broker often loses only one topic. So other topics count as evidence only if a route could have divided the events by topic. */
  async #signOfWholeShare(topic: string, events: string): Promise<string | undefined> {
    const { receivedTopics, hasRoute } = this.#layout
    const { hasReceived, lastGap } = this.#patternOf(topic)
    if (!hasReceived && receivedTopics.some((each) => hasRoute || each === topic))
      return `The inbox has none of ${events}, although the consumer has received other events.`
    if (lastGap === undefined) return undefined
    // Relays do not publish in step, so a loss begins and ends at slightly different times for each outbox.
    const margin = (lastGap.until - lastGap.from) / 4
    const middle = { from: lastGap.from + margin, until: lastGap.until - margin, topic: hasRoute ? undefined : topic }
    if (!(await this.#hasEvent(middle))) return undefined
    return `The inbox stopped receiving ${events} at ${new Date(lastGap.from / 1000).toISOString()}, while other events still arrived.`
  }

  #patternOf(topic: string): TopicPattern {
    const pattern = this.#topics.get(topic) ?? {
      hasReceived: false,
      gaps: 0,
      gapsByKey: new KeyCounts(),
    }
    this.#topics.set(topic, pattern)
    return pattern
  }
}

/** Takes the report of a dry run. */
export function refuseLeftOutInbox({ signOfOtherInbox }: RepairReport): void {
  if (signOfOtherInbox === undefined) return
  throw new OutboxError(
    'OPTIONS_INVALID',
    `The missing events may be in another inbox of this consumer, and would then take effect twice. ${signOfOtherInbox} Nothing was changed. If the consumer has more inboxes, give all of them to repairShards. If it has no other inbox, set trustInboxes.`,
  )
}
