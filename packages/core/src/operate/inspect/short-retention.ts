import { named, span } from '../../kit/wording.ts'
import type { Rule } from '../../postgres/retention/retention.ts'
import type { FoundSchema } from '../../postgres/schema/vocabulary.ts'

/** A retention of under a day. Figures and comparisons that count published events lack the events that were deleted. */
export interface ShortRetention {
  /** The shortest retention of a topic, in ms. */
  readonly retainPublishedMs: number
  /** False if other topics are kept for longer. */
  readonly isOfEveryTopic: boolean
  /** Says the same for people. */
  readonly sentence: string
}

/** A daily `verify` sees every event only if the events are kept for this long. */
const dayMs = 86_400_000

/** Returns the shortest retention among the given topics, or among all topics, if it is under a day. Pure. */
export function shortRetentionOf(
  rules: readonly Pick<Rule, 'topic' | 'retainMs'>[],
  { isInbox }: Pick<FoundSchema, 'isInbox'>,
  askedTopics: readonly string[] = [],
): ShortRetention | undefined {
  const ruleOf = (wanted: string | null): (typeof rules)[number] | undefined =>
    rules.find(({ topic }) => topic === wanted)
  const applying = new Set(askedTopics.map((topic) => ruleOf(topic) ?? ruleOf(null)))
  const asked = rules.filter((rule) => askedTopics.length === 0 || applying.has(rule))
  const retainPublishedMs = Math.min(...asked.map(({ retainMs }) => retainMs))
  if (retainPublishedMs >= dayMs) return undefined
  const isOfEveryTopic = rules.every(({ retainMs }) => retainMs === retainPublishedMs)
  const shortest = asked.filter(({ retainMs }) => retainMs === retainPublishedMs).map(({ topic }) => topic)
  const others = isOfEveryTopic ? '' : ' of some topics'
  const topics = shortest.every((topic) => topic !== null) ? ` of ${named('topic', shortest)}` : others
  const events = `${isInbox ? 'handled' : 'published'} events${topics}`
  const kept = retainPublishedMs === 0 ? `no ${events}` : `${events} for only ${span(retainPublishedMs)}`
  return { retainPublishedMs, isOfEveryTopic, sentence: `This ${isInbox ? 'inbox' : 'outbox'} keeps ${kept}.` }
}
