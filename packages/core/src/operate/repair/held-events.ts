import type { SentRow } from '../verify/deliveries.sql.ts'
import type { Delivery } from '../verify/key-order.ts'
import type { KeyFailure } from './held-events.sql.ts'
import { precedesInOutbox } from './producer-order.ts'

/**
 * Finds the held events that failed while an earlier event of their key had not taken effect. It gets the events of the outbox from
 * the oldest to the newest, and does no I/O. It goes by the rows alone, so it also finds what an interrupted repair has left.
 */
export class HeldEvents {
  /** The outbox ids of those held events. */
  readonly toRequeue: string[] = []
  /** The outbox ids of events that wait behind a held event which they precede. */
  readonly toMove: Set<string> = new Set()
  /** The keys with held events that are still to come. */
  readonly #failures: Map<number, KeyFailure>
  /** For each held key, its first event that had no effect at the time of the failure, and its events that the broker delivered. */
  readonly #earlier = new Map<number, { readonly first: SentRow; readonly pending: Delivery[] }>()

  constructor(failures: ReadonlyMap<number, KeyFailure>) {
    this.#failures = new Map(failures)
  }

  /** Takes an event that the inbox has, or that is about to be copied. */
  add({ sent, received }: Delivery): void {
    const { hash } = sent
    const failure = hash === null ? undefined : this.#failures.get(hash)
    if (hash === null || failure === undefined) return
    const earlier = this.#earlier.get(hash) ?? { first: sent, pending: [] }
    if (received.state === 'held') {
      this.#passHeldEvent(hash, failure)
      if (!precedesInOutbox(earlier.first, sent)) return
      this.toRequeue.push(sent.id)
      for (const each of earlier.pending)
        if (BigInt(each.received.id) > BigInt(received.id)) this.toMove.add(each.sent.id)
      return
    }
    // A repair has put its copies into their places, so only the other events can be behind.
    if (received.state === 'pending' && !received.isRepaired) earlier.pending.push({ sent, received })
    const hadNoEffect =
      received.state === 'published' ? received.at > failure.failedAt : ['absent', 'pending'].includes(received.state)
    if (hadNoEffect) this.#earlier.set(hash, earlier)
  }

  #passHeldEvent(hash: number, { failedAt, held }: KeyFailure): void {
    this.#failures.set(hash, { failedAt, held: held - 1 })
    if (held > 1) return
    this.#failures.delete(hash)
    this.#earlier.delete(hash)
  }
}
