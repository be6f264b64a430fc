import { compareIds } from '../../postgres/schema/lane.ts'
import type { JudgedDelivery } from './comparison.ts'
import { hasSentOrder } from './key-order.ts'

/** Why an earlier event cannot take effect before a held event of its key. `history` is an event that the consumer never expected. */
export type Lack = 'absent' | 'behindHeld' | 'skipped' | 'removed' | 'history'

/** This bounds the memory. A repair covers all held keys, also if there are more. */
const mostKeys = 10_000

/** Finds the events for lack of which a later event may be held. It gets the events from the newest to the oldest, and does no I/O. */
export class HeldKeys {
  readonly #held = new Map<number, JudgedDelivery>()

  add(delivery: JudgedDelivery): Lack | undefined {
    const { sent, received, outcome } = delivery
    if (sent.hash === null) return undefined
    const held = this.#held.get(sent.hash)
    if (received.state === 'held' && !received.mayBeDuplicate && this.#held.size < mostKeys)
      this.#held.set(sent.hash, delivery)
    if (held === undefined || !sent.isPublished) return undefined
    // After overlapping transactions, the event with the lower id can rightly be the later event.
    if (!sent.isRequeued && sent.at > held.sent.at && hasSentOrder(sent, held.sent)) return undefined
    if (outcome === 'skipped') return received.isErased ? 'removed' : 'skipped'
    if (outcome === 'discarded' || outcome === 'erased') return 'removed'
    if (received.state === 'pending') return compareIds(received.id, held.received.id) > 0 ? 'behindHeld' : undefined
    if (outcome === 'beforeStart' || outcome === 'unknown') return 'history'
    return isAwaited(delivery) ? 'absent' : undefined
  }
}

/** Whether an event is published, and the inbox should still get it. */
export function isAwaited({ sent, received, outcome }: JudgedDelivery): boolean {
  return sent.isPublished && received.state === 'absent' && ['missing', 'waiting', 'inFlight'].includes(outcome)
}
