// An aborted repair changes nothing more, and resolves with its report. So an aborted search resolves too.
import type { ComparedInbox } from '../../operate/verify/all-inboxes.ts'
import { countUnlisted, type UnlistedCounts, type UnlistedSearch, walkStored } from '../../operate/verify/unlisted.ts'
import type { TargetInbox } from './left-out-inbox.ts'

export async function countOnlyInInbox(
  search: UnlistedSearch,
  signal: AbortSignal | undefined,
): Promise<UnlistedCounts | undefined> {
  const inboxes = search.inboxes.map(({ end, history }) => ({ end: { ...end, signal }, history }))
  return unlessAborted(countUnlisted({ ...search, inboxes }), signal)
}

export function targetInboxOf({ end, history }: ComparedInbox, signal: AbortSignal | undefined): TargetInbox {
  return {
    startedAt: history.hasEarlierPast ? undefined : history.deployments[0]?.since,
    async hasEvent({ from, until }, topic) {
      let isFound = false
      const search = walkStored({ end: { ...end, signal }, history }, new Date(from / 1000), (events) => {
        isFound ||= events.some(
          (each) => each.createdAt > from && each.createdAt < until && each.topic === (topic ?? each.topic),
        )
      })
      await unlessAborted(search, signal)
      return isFound
    },
  }
}

async function unlessAborted<T>(search: Promise<T>, signal: AbortSignal | undefined): Promise<T | undefined> {
  try {
    return await search
  } catch (error) {
    if (signal?.aborted !== true) throw error
    return undefined
  }
}
