import type { JudgedDelivery } from '../verify/comparison.ts'
import { nameOf, type SentRow } from '../verify/deliveries.sql.ts'
import { KeyCounts } from './key-counts.ts'
import { dueAtOf, isDelayed } from './producer-order.ts'

/** Finds the absent events of whose key a later event has taken effect. It gets all events of an outbox by rising id, and does no I/O. */
export class OvertakenEvents {
  readonly #absent = new KeyCounts()
  /** For each key with an absent event, the handled event with the highest id after it. */
  readonly #lastHandled = new Map<number, { readonly id: bigint; readonly at: number }>()
  /** For each key with a delayed event, when its latest handled event was due. A delayed event has no hash, and its id is not its place. */
  readonly #handledDueAt = new Map<string, number>()

  add({ sent, received, outcome }: JudgedDelivery): void {
    const [{ hash, key }, isHandled] = [sent, outcome === 'handled']
    if (hash !== null && received.state === 'absent') this.#absent.add(hash)
    if (hash !== null && isHandled && this.#absent.of(hash) > 0)
      this.#lastHandled.set(hash, { id: BigInt(sent.id), at: sent.at })
    const latest = this.#handledDueAt.get(nameOf(sent))
    if (key !== null && (latest !== undefined || isDelayed(sent)))
      this.#handledDueAt.set(nameOf(sent), Math.max(latest ?? 0, isHandled ? dueAtOf(sent) : 0))
  }

  has(sent: SentRow): boolean {
    const handledId = sent.hash === null ? undefined : this.#lastHandled.get(sent.hash)?.id
    return BigInt(sent.id) < (handledId ?? 0n) || dueAtOf(sent) < (this.#handledDueAt.get(nameOf(sent)) ?? 0)
  }

  /** Whether the broker got a handled event of the key after this event. Otherwise even a late event may still arrive. */
  isLost({ hash, at, isRequeued }: SentRow): boolean {
    return hash !== null && !isRequeued && at <= (this.#lastHandled.get(hash)?.at ?? 0)
  }
}
