import type { EventKind } from '../../contract/handler-set.ts'
import { askEnd, type End, walk } from './read-ends.ts'
import { countAbsentStatement, storedEventsStatement, storedRows } from './unlisted.sql.ts'

/**
 * Counts the events that only the inbox has. `comparedFrom` says since when the outbox has kept a kind of event, in microseconds.
 * Older events do not count, because they may just have expired there.
 */
export async function countUnlisted(
  { outbox, inbox }: { readonly outbox: End; readonly inbox: End },
  comparedFrom: (kind: EventKind) => number,
  onProgress: (share: number) => void,
): Promise<number> {
  let count = 0
  await walk(inbox, async (top, share) => {
    onProgress(share)
    const rows = await askEnd(inbox, storedEventsStatement(inbox.names, top))
    const recent = rows.filter(
      ([, topic, type, createdAt, eventId]) =>
        eventId !== null && Number(createdAt) >= comparedFrom({ topic, type } as EventKind),
    )
    const [times, eventIds] = [recent.map((row) => row[3]), recent.map((row) => row[4])]
    if (recent.length > 0)
      count += Number((await askEnd(outbox, countAbsentStatement(outbox.names, eventIds, times)))[0]?.[0])
    return (rows[storedRows - 1]?.[0] as string | undefined) ?? '0'
  })
  return count
}
