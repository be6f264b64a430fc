import { countSoonMs } from '../../consumer/receive/receiving.ts'
import type { Overview } from '../health/overview.ts'
import { leavesAtBroker } from '../health/problem.ts'
import { readFacts } from '../inspect/event-facts.sql.ts'
import { type LatestArrivals, latestArrivalsStatement } from './backlog.sql.ts'
import { readSent, sentByEventIdStatement } from './deliveries.sql.ts'
import { askEnd, type End } from './read-ends.ts'

export interface BacklogQuestion {
  readonly inbox: End
  readonly state: Overview
  readonly outboxes: readonly End[]
  /** The backlog consists of the events that were published until this time, in ms since 1970. */
  readonly untilMs: number
  /** How long the consumer must have been receiving without getting such an event. */
  readonly quietMs: number
}

/**
 * Whether an inbox has read its backlog. The count of the messages at the broker cannot say that alone, because it is never 0 under
 * steady traffic, and some brokers give no count. So this also looks at the age of the events that are arriving.
 */
export async function hasReadBacklog(question: BacklogQuestion): Promise<boolean> {
  const { inbox, state, outboxes, untilMs, quietMs } = question
  // However short the caller's time is, a new connection needs this long for its first count.
  const quietSinceMs = state.atMs - Math.max(quietMs, countSoonMs)
  if (untilMs > state.atMs - quietMs || receivingSince(state) > quietSinceMs) return false
  const rows = await askEnd(inbox, latestArrivalsStatement(inbox.names, untilMs, Math.max(untilMs, quietSinceMs)))
  const [{ hasLater, earlierIds }] = readFacts<LatestArrivals>(rows) as [LatestArrivals]
  if ((state.atBroker ?? 0) > 0 && !hasLater) return false
  if (earlierIds.length === 0) return true
  // A delayed event is old when it arrives, and only its outbox knows that it has not waited at the broker.
  const ofBacklog = new Set(earlierIds)
  for (const outbox of outboxes)
    for (const { eventId, at } of readSent(await askEnd(outbox, sentByEventIdStatement(outbox.names, earlierIds))))
      if (at > 1000 * untilMs) ofBacklog.delete(eventId)
  return ofBacklog.size === 0
}

/**
 * Returns since when the consumer has been receiving without a break, in ms since 1970, or Infinity if it is not receiving. The first
 * heartbeat of a replica comes before its connection, so a receiver counts as working until the verdict reports its fault.
 */
function receivingSince({ verdict, relays }: Overview): number {
  if (verdict.problems.some(leavesAtBroker)) return Infinity
  return Math.min(...relays.map(({ startedAtMs, state }) => (state.atMs ?? startedAtMs) - (state.receiver?.forMs ?? 0)))
}
