import type { EventInput } from '@inorder/core'
import type { Random } from '@inorder/harness'
import { payloadOf } from './payload.ts'

export interface EventMix {
  /** Topics, at most 3. */
  readonly topics: number
  /** Keys per topic, and how many of them are hot: these get half of the events. */
  readonly keys: number
  readonly hotKeys: number
  /** Share of events in the one lane of total order. Its events have several topics. */
  readonly total: number
  /** Share of events that are scheduled for later, by up to half a second. */
  readonly delayed: number
  /** Each event of the first topic has one of these types, if there are any. Bulk transactions have none. */
  readonly types: readonly string[]
}

/** An event of the mix, with the facts that its writer must remember. */
export interface MixedEvent {
  readonly input: EventInput & { readonly eventId: string; readonly payload: Uint8Array }
  readonly lane: string
  /** Scheduled events have no position in the order of their lane. */
  readonly delayed: boolean
}

/** All topics of the mix. */
export const topics = ['a', 'b', 'c']

/** A random event: often of a hot key, some without a key or with another ordering, some large. */
export function mixEvent(
  eventId: string,
  random: Random,
  { topics: count, keys, hotKeys, total, delayed: later, types }: EventMix,
): MixedEvent {
  const topic = random.pick(topics.slice(0, count))
  const ordering = random.chance(total) ? 'total' : random.chance(0.04) ? 'none' : 'key'
  const key = random.chance(0.05) ? null : `k${random.below(random.chance(0.5) ? Math.min(hotKeys, keys) : keys)}`
  const delayed = random.chance(later)
  const input: MixedEvent['input'] = {
    eventId,
    topic,
    key,
    ordering,
    payload: payloadOf(eventId, random),
    ...(topic === topics[0] && types.length > 0 ? { type: random.pick(types) } : {}),
    ...(delayed ? { delayMs: random.below(500) } : {}),
  }
  const lane = ordering === 'total' ? 'total' : ordering === 'none' || key === null ? eventId : `${topic}/${key}`
  return { input, lane, delayed }
}

/** The largest page of a poll. */
export const page = 1000

/** More events than a page, of a range of keys that take turns. The end of a page falls between the events of a key. */
export function mixBulk(eventIdAt: (index: number) => string, random: Random, mix: EventMix): MixedEvent[] {
  const length = page + 1 + random.below(1.5 * page)
  const topic = random.pick(topics.slice(0, mix.topics))
  const firstKey = random.below(mix.keys)
  const keys = Math.ceil(length / (2 + random.below(4)))
  return Array.from({ length }, (_, index) => {
    const eventId = eventIdAt(index)
    const key = `k${(firstKey + (index % keys)) % mix.keys}`
    const input = { eventId, topic, key, payload: payloadOf(eventId, random) }
    return { input, lane: `${topic}/${key}`, delayed: false }
  })
}
