import type { EventKind } from '../../contract/handler-set.ts'
import type { Purge, SentRow } from './deliveries.sql.ts'
import type { Delivery } from './key-order.ts'
import type { DeliveryOutcome } from './report.ts'

export interface OutcomeRules {
  /** Later events are in flight. Microseconds since 1970, by the clock of the outbox. */
  readonly dueAt: number
  readonly purges: readonly Purge[]
  readonly isWanted: (kind: EventKind) => boolean
}

/** Covers the difference between two clocks, and a relay that crashed before it recorded a publish. In microseconds. */
const purgeMargin = 3600e6

/** The outcome of an event. A missing one may also be waiting, which its own rows do not show. Pure. */
export function outcomeOf(
  { sent, received: { state } }: Delivery,
  { dueAt, purges, isWanted }: OutcomeRules,
): DeliveryOutcome {
  if (state === 'published') return 'handled'
  if (state === 'skipped' || state === 'discarded') return state
  if (state === 'held' || state === 'failed') return 'unhandled'
  if (state !== 'absent') return sent.at > dueAt ? 'inFlight' : 'unhandled'
  if (!isWanted(sent)) return 'unwanted'
  // An operator waits for it, and it may be lost for the same reason again.
  if (sent.at > dueAt) return sent.isRequeued ? 'waiting' : 'inFlight'
  if (!sent.isPublished) return 'unpublished'
  if (purges.some((purge) => mayBePurged(sent, purge))) return 'purged'
  return sent.isErased ? 'erased' : 'missing'
}

/** A message has its time in whole milliseconds. A replayed event may also have been published long before. */
function mayBePurged(sent: SentRow, { topic, createdAt, handledAt }: Purge): boolean {
  if ((topic ?? sent.topic) !== sent.topic || sent.createdAt >= createdAt + 1000) return false
  return sent.isRequeued || sent.at <= handledAt + purgeMargin
}
