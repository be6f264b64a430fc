// An aborted repair changes nothing more, and resolves with its report. So an aborted search resolves too.
import type { ComparedInbox } from '../../operate/verify/all-inboxes.ts'
import { countUnlisted, type UnlistedCounts, type UnlistedSearch, walkStored } from '../../operate/verify/unlisted.ts'
import type { InboxSign } from './left-out-inbox.ts'

export function countOnlyInInbox(
  search: UnlistedSearch,
  signal: AbortSignal | undefined,
): Promise<UnlistedCounts | undefined> {
  const inboxes = search.inboxes.map(({ end, history }) => ({ end: { ...end, signal }, history }))
  return unlessAborted(countUnlisted({ ...search, inboxes }), signal)
}

/** Returns a sign that counts. It reads the inbox at most once, however many outboxes and topics have a gap. */
export async function confirmSign(
  { end, history }: ComparedInbox,
  signs: readonly InboxSign[],
  signal: AbortSignal | undefined,
): Promise<InboxSign | undefined> {
  let confirmed = signs.find(({ needsEvent }) => needsEvent === undefined)
  if (confirmed !== undefined || signs.length === 0) return confirmed
  const from = Math.min(...signs.flatMap(({ needsEvent }) => needsEvent?.from ?? []))
  const search = walkStored({ end: { ...end, signal }, history }, new Date(from / 1000), (events) => {
    confirmed ??= signs.find(({ needsEvent: needed }) =>
      events.some(
        ({ topic, createdAt }) =>
          needed && createdAt > needed.from && createdAt < needed.until && topic === (needed.topic ?? topic),
      ),
    )
  })
  await unlessAborted(search, signal)
  return confirmed
}

async function unlessAborted<T>(search: Promise<T>, signal: AbortSignal | undefined): Promise<T | undefined> {
  try {
    return await search
  } catch (error) {
    if (signal?.aborted !== true) throw error
    return undefined
  }
}
