import type { EventFacts, ListFilter, Page, PageOptions } from '@inorder/core'
import { scanEvents, type WatchedOutbox } from '@inorder/core/watch'

/** How long a page searches, in ms. It then has a link that continues, so a visitor who leaves stops the search. */
const searchMs = 10_000

/** A page of the events of a key, however old they are. */
export function findKey(outbox: WatchedOutbox, filter: ListFilter, page: PageOptions = {}): Promise<Page<EventFacts>> {
  return scanEvents(outbox, filter, { ...page, signal: AbortSignal.timeout(searchMs) })
}
