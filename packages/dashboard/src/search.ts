import type { BlockedKey, EventFacts, Why } from '@inorder/core'
import { isUuid } from '@inorder/core/internal/kit'
import { findKey } from './find-key.ts'
import { address } from './links.ts'
import { isState } from './pages/events.ts'
import type { Place } from './place.ts'

/** What a search has found in one place. */
export interface Found {
  readonly events: readonly EventFacts[]
  /** Blocked keys that were perhaps meant. */
  readonly similar: readonly BlockedKey[]
  /** Where the search for the key continues, if its time ran out. */
  readonly nextBefore: string | null
  /** Says who has discarded the event with this id. */
  readonly discard?: string | undefined
}

/** A text that is too long for a key can only be a pasted error. A stored error may be cut in its middle, so its beginning finds it. */
export const searchedPart = (query: string): string =>
  Buffer.byteLength(query) > 1024 ? Array.from(query).slice(0, 200).join('') : query

/** The row id in a search such as `#42`. */
export const rowIdOf = (query: string): string | undefined => /^#(\d{1,18})$/.exec(query)?.[1]

const discardIn = ({ state, sentence }: Why): string | undefined => (state === 'discarded' ? sentence : undefined)

/** Finds a row by its id, or else the open and the recent events that the text may mean. Its cost is bounded. */
export async function searchRecent({ operator }: Place, query: string): Promise<Found> {
  const id = rowIdOf(query)
  if (id !== undefined) {
    const why = await operator.why({ id })
    const waits = why.state === 'retrying' || why.state === 'blocked' ? { waits: why.state } : {}
    return {
      events: why.event === undefined ? [] : [{ ...why.event, ...waits }],
      similar: [],
      nextBefore: null,
      discard: discardIn(why),
    }
  }
  const events = await operator.find(query)
  const discard = events.length === 0 && isUuid(query) ? discardIn(await operator.why({ eventId: query })) : undefined
  const { keys } = await operator.blockedKeys({ limit: 100 })
  return { events, similar: keys.filter(({ blockedBy }) => isSimilar(blockedBy.key, query)), nextBefore: null, discard }
}

/** Also searches the whole table for a key. A number may be an old key, and also the id of a row or a part of an error. */
export async function searchAll(place: Place, query: string): Promise<Found> {
  const recent = await searchRecent(place, query)
  const isKnown = recent.events.some(({ key, topic, type, eventId }) => [key, topic, type, eventId].includes(query))
  if (isKnown || recent.discard !== undefined || isState(query.toLowerCase())) return recent
  const { rows, nextBefore } = await findKey(place.source, { key: query })
  return { ...recent, events: [...rows, ...recent.events], nextBefore }
}

/** The page of an event, a key or a state, if the text means only that in all places. Pure. */
export function onlyMeaning(query: string, results: readonly (Found & Pick<Place, 'folder'>)[]): string | undefined {
  const events = results.flatMap((found) => found.events.map((event) => ({ ...event, folder: found.folder })))
  const state = query.toLowerCase()
  if (isState(state) && !events.some(({ key, topic }) => key === query || topic === query))
    return address('events', { state })
  // If several places have the same event, the visitor wants the place where it is stuck.
  const first = events.find(({ status }) => status !== 'published') ?? events[0]
  if (first === undefined) return undefined
  if (events.every(({ topic, key }) => topic === first.topic && key === query))
    return address('key', { topic: first.topic, key: query })
  const isOneEvent = events.every(({ eventId }) => eventId === first.eventId)
  return isOneEvent && results.every(({ similar }) => similar.length === 0) && first.id !== query.replace(/^0+/, '')
    ? address('event', { id: first.id }, first.folder)
    : undefined
}

/** `7`, `order 7` and `ORDER-7` may all mean `order-7`. Pure. */
export function isSimilar(key: string | null, query: string): boolean {
  const plain = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')
  const numbers = (text: string): string => (text.match(/\d+/g) ?? []).join()
  if (key === null || key === query || plain(query) === '') return false
  return plain(key) === plain(query) || (numbers(query) !== '' && numbers(key) === numbers(query))
}
