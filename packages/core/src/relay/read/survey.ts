import { compareIds, idAfter } from '../../contract/lane.ts'
import type { PendingRange } from '../../storage/relay/begin-slots.ts'

/** To read a key separately costs about as much as to pass this many published rows. */
const rowsPerEvent = 8

/**
 * Decides from which id polls read gained slots. They pass every published row behind it, so it is only as far back as the
 * pending events are worth, or `spareRows` further. Slots with older events are `searched` key by key.
 */
export function decideBeginning(
  ranges: readonly PendingRange[],
  lastId: string,
  spareRows: number,
): { readonly first: string; readonly searched: ReadonlySet<number> } {
  let first = idAfter(lastId)
  let events = 0
  let best = 0
  for (const range of ranges.toSorted((a, b) => compareIds(b.first, a.first))) {
    events += range.events
    const gain = events * rowsPerEvent - Math.max(0, Number(BigInt(lastId) - BigInt(range.first)))
    best = Math.max(best, gain)
    if (gain >= best - spareRows && compareIds(range.first, first) < 0) first = range.first
  }
  const older = ranges.filter((range) => compareIds(range.first, first) < 0)
  return { first, searched: new Set(older.flatMap(({ slots }) => slots)) }
}
