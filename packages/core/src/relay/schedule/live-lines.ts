// Keys wait in the order of their arrival, so a live event would wait for a whole import. Therefore the newest keys of a long line wait in a
// second line, the live line. Lines take turns, so the backlog keeps every second turn, however many new keys arrive.
//
// An event is live unless a poll has read it as a part of a backlog. An import that arrives in small parts looks live too, so the live line
// stays short: when it is full, the keys with the oldest events join the end of the long line.
//
// With the default options, a live event so waits for at most 4,000 imported events in a relay, and for at most 1,000 in a consumer, which the
// benchmark `pipeline` checks. Under a lasting overload, the backlog takes up to twice as long.

import { compareIds } from '../../postgres/schema/lane.ts'
import type { Limits } from '../limits.ts'
import { type Key, reasonOfRoute, type Route } from './key.ts'
import type { Line, Places } from './places.ts'

type Lengths = Pick<Limits, 'keysPerRead'>

const lengthOf = ({ loaded, prefetching, parked }: Line): number => loaded.size + prefetching.size + parked.size

/** Whether the line of this route is so long that live keys get their own line. */
export function isLong({ lines }: Pick<Places, 'lines'>, route: Route, { keysPerRead }: Lengths): boolean {
  const line = lines.get(reasonOfRoute(route))
  return line !== undefined && lengthOf(line) >= keysPerRead
}

/** Returns the keys that must leave a live line, the oldest first. The 250 that stay include the 200 newest events that a poll reads ahead. */
export function surplusOf(line: Line, { keysPerRead }: Lengths): Key[] {
  const surplus = lengthOf(line) - Math.ceil(keysPerRead / 2)
  if (surplus <= 0) return []
  const keys = [...line.loaded, ...line.prefetching, ...line.parked]
  return keys.sort((a, b) => compareIds(a.liveId ?? '0', b.liveId ?? '0')).slice(0, surplus)
}
