import type { SentRow } from '../../operate/verify/deliveries.sql.ts'
import type { Delivery } from '../../operate/verify/key-order.ts'
import { precedesInOutbox } from './producer-order.ts'

/**
 * Finds the held events that failed while an earlier event of their key had not taken effect. It gets the events of the outbox from
 * the oldest to the newest, and does no I/O. It goes by the rows alone, so it also finds what an interrupted repair has left.
 */
export class HeldEvents {
  /** The outbox ids of those held events. */
  readonly toRequeue: string[] = []
  /** The outbox ids of events that wait behind a held event which they precede. */
  readonly toMove: string[] = []
  readonly #failedAt: ReadonlyMap<number, number>
  /** For each held key, its first event that had no effect at the time of the failure, and its events that the broker delivered. */
  readonly #earlier = new Map<number, { readonly first: SentRow; readonly pending: Delivery[] }>()
  /** The keys whose held event has been seen. Whatever follows is later than that event. */
  readonly #passed = new Set<number>()

  /** @param failedAt the time at which each held key failed, by its hash. */
  constructor(failedAt: ReadonlyMap<number, number>) {
    this.#failedAt = failedAt
  }

  /** Takes an event that the inbox has, or that is about to be copied. */
  add({ sent, received }: Delivery): void {
    const { hash } = sent
    const failedAt = hash === null || this.#passed.has(hash) ? undefined : this.#failedAt.get(hash)
    if (hash === null || failedAt === undefined) return
    const earlier = this.#earlier.get(hash) ?? { first: sent, pending: [] }
    if (received.state === 'held') {
      this.#passed.add(hash)
      this.#earlier.delete(hash)
      if (!precedesInOutbox(earlier.first, sent)) return
      this.toRequeue.push(sent.id)
      for (const each of earlier.pending)
        if (BigInt(each.received.id) > BigInt(received.id)) this.toMove.push(each.sent.id)
      return
    }
    // A repair has put its copies into their places, so only the other events can be behind.
    if (received.state === 'pending' && !received.isRepaired) earlier.pending.push({ sent, received })
    const hadNoEffect =
      received.state === 'published' ? received.at > failedAt : ['absent', 'pending'].includes(received.state)
    if (hadNoEffect) this.#earlier.set(hash, earlier)
  }
}
