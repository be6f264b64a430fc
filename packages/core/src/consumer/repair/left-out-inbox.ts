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
  readonly sent: Pick<JudgedEvent['sent'], 'topic' | 'type' | 'hash'>
  readonly received: Pick<JudgedEvent['received'], 'state'>
}

interface TopicPattern {
  hasReceived: boolean
  isInGap: boolean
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
 * Looks for signs that the events which one inbox lacks of one outbox are in an inbox that the repair was not given. It does no I/O.
 *
 * An inbox does not know its siblings, so there is no proof. But a loss takes the events of a period, which leaves one gap. Another
 * inbox takes the events of some keys all the time, which leaves many gaps.
 */
export class LeftOutInbox {
  readonly #layout: ConsumerLayout
  readonly #topics = new Map<string, TopicPattern>()

  constructor(layout: ConsumerLayout) {
    this.#layout = layout
  }

  /** Takes the events that are meant for this inbox by rising id, including those from before the period to repair. */
  add({ sent, received, outcome }: SeenEvent): void {
    const pattern = this.#patternOf(sent.topic)
    if (received.state !== 'absent') {
      pattern.hasReceived = true
      pattern.isInGap = false
      if (sent.hash !== null) pattern.gaps -= pattern.gapsByKey.take(sent.hash)
    } else if (!pattern.isInGap && isCopyable(outcome, this.#layout) && this.#layout.isCompared(sent)) {
      pattern.isInGap = true
      pattern.gaps += 1
      if (sent.hash !== null) pattern.gapsByKey.add(sent.hash)
    }
  }

  /** Describes the sign that it has found for a topic of which the repair would copy events. */
  signFor(topic: string, outbox = ''): string | undefined {
    const { sources, receivedTopics, hasSeveralOutboxes, hasRoute } = this.#layout
    const { hasReceived, gaps } = this.#patternOf(topic)
    const ofTopic = `of the topic ${JSON.stringify(topic)}`
    if (gaps > gapsOfALoss[sources.includes(topic) && !hasRoute ? 'wholeTopic' : 'otherwise'])
      return `The missing events ${ofTopic} lie in ${plural(gaps, 'separate gap')} between received events of other keys, while a loss usually leaves one gap.`
    if (hasRoute) return undefined
    const shards = sources.filter((name) => name.startsWith(topic) && shardSuffix.test(name.slice(topic.length)))
    if (shards.length === 1)
      return `The inbox reads ${JSON.stringify(shards[0])}, which may be only one shard ${ofTopic}.`
    if (hasSeveralOutboxes && !hasReceived && receivedTopics.includes(topic))
      return `The inbox has received events ${ofTopic}, but has none of those in the outbox ${outbox}.`
    return undefined
  }

  #patternOf(topic: string): TopicPattern {
    const pattern = this.#topics.get(topic) ?? {
      hasReceived: false,
      isInGap: false,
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
