import type { BlockedKey, EventFacts, Operator } from '@inorder/core'
import type { WatchedOutbox } from '@inorder/core/watch'
import { findKey } from './find-key.ts'
import { address } from './links.ts'
import { isState } from './pages/events.ts'

/** Where a search leads: to one page, or to a list. */
export type Found = { readonly page: string } | Listed

export interface Listed {
  readonly events: readonly EventFacts[]
  /** Blocked keys that were perhaps meant. */
  readonly similar: readonly BlockedKey[]
  /** Where the search for the key continues, if its time ran out. */
  readonly nextBefore: string | null
}

/** Leads to an event, a key or a state when the text means only that, and lists what it may mean otherwise. */
export async function search(outbox: WatchedOutbox, operator: Operator, query: string): Promise<Found> {
  if (/^#\d{1,18}$/.test(query)) return { page: address('event', { id: query.slice(1) }) }
  const recent = await operator.find(query)
  const { keys } = await operator.blockedKeys({ limit: 100 })
  const similar = keys.filter(({ blockedBy }) => isSimilar(blockedBy.key, query))
  const state = query.toLowerCase()
  if (isState(state) && !recent.some(({ key, topic }) => key === query || topic === query))
    return { page: address('events', { state }) }
  // A number may be an old key, and also the id of a row or a part of an error.
  const mayBeOldKey = !recent.some(({ key, topic, type, eventId }) => [key, topic, type, eventId].includes(query))
  const { rows, nextBefore } = mayBeOldKey ? await findKey(outbox, { key: query }) : { rows: [], nextBefore: null }
  const events = [...rows, ...recent]
  const [first] = events
  if (first === undefined) return { events, similar, nextBefore }
  if (events.every(({ topic, key }) => topic === first.topic && key === query))
    return { page: address('key', { topic: first.topic, key: query }) }
  return events.length === 1 && similar.length === 0 && first.id !== query.replace(/^0+/, '')
    ? { page: address('event', { id: first.id }) }
    : { events, similar, nextBefore }
}

/** `7`, `order 7` and `ORDER-7` may all mean `order-7`. Pure. */
export function isSimilar(key: string | null, query: string): boolean {
  const plain = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')
  const numbers = (text: string): string => (text.match(/\d+/g) ?? []).join()
  if (key === null || key === query || plain(query) === '') return false
  return plain(key) === plain(query) || (numbers(query) !== '' && numbers(key) === numbers(query))
}
