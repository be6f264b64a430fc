import { markCount, type ReceivedRow, type SentRow } from './deliveries.sql.ts'
import type { verdictOf } from './order-proof.ts'
import type { DeliveryDisorder } from './report.ts'

// Both classes get the events of an outbox from the newest to the oldest. No I/O.

/** An event at both ends. */
export interface Delivery {
  readonly sent: SentRow
  readonly received: ReceivedRow
}

const cellCount = 2 ** 21
/** Keys that are checked together. */
const mostMarks = 10_000
const blockBytes = 1024

/**
 * Finds the keys that may be out of order, in 24 MB however many there are.
 *
 * Each key shares two cells with other keys. A cell has the earliest time at which one of their later events was handled. So the
 * sieve misses no key, but it suspects some that are in order.
 */
export class OrderSieve {
  readonly #cells = new Float64Array(cellCount).fill(Infinity)
  readonly #marks = new Uint8Array(markCount / 8)
  /** The blocks of `#marks` that have a mark. Most comparisons have none, and then nothing has to be searched. */
  readonly #markedBlocks = new Set<number>()

  /** No later event of the key was handled before this time. */
  earliestLater({ hash }: SentRow): number {
    return hash === null ? Infinity : Math.max(...cellsOf(hash).map((cell) => this.#cells[cell] ?? 0))
  }

  /** A missing event would be handled at `Infinity`. */
  add(sent: SentRow, handledAt: number): void {
    if (sent.hash === null) return
    const [later, mark] = [this.earliestLater(sent), sent.hash % markCount]
    if (later < Infinity && later <= handledAt) {
      this.#marks[mark >> 3] = (this.#marks[mark >> 3] ?? 0) | (1 << (mark & 7))
      this.#markedBlocks.add(Math.floor(mark / 8 / blockBytes))
    }
    for (const cell of cellsOf(sent.hash)) this.#cells[cell] = Math.min(this.#cells[cell] ?? 0, handledAt)
  }

  /** The marks of the suspected keys, in groups that fit into memory. */
  *suspects(): Generator<number[]> {
    const group: number[] = []
    for (const block of this.#markedBlocks)
      for (let byte = block * blockBytes; byte < (block + 1) * blockBytes; byte++) {
        for (let bits = this.#marks[byte] ?? 0, mark = 8 * byte; bits > 0; bits >>= 1, mark++)
          if (bits & 1) group.push(mark)
        if (group.length >= mostMarks) yield group.splice(0)
      }
    if (group.length > 0) yield group
  }
}

const cellsOf = (hash: number): number[] => [hash % cellCount, Math.floor(hash / markCount) % cellCount]

/** Compares the events of some keys exactly. */
export class KeyOrder {
  /**
   * By hash: the later event that was handled first, and the one before it that was published separately. The first alone may
   * prove nothing, if an older relay published it together with the event that it overtook.
   */
  readonly #earliest = new Map<number, readonly Delivery[]>()

  hasLater({ hash }: SentRow): boolean {
    return hash !== null && this.#earliest.has(hash)
  }

  /** Adds a handled event, and returns later events of its key that were handled before it. */
  add(delivery: Delivery): Delivery[] {
    const { hash, version } = delivery.sent
    if (hash === null) return []
    const later = this.#earliest.get(hash) ?? []
    const early = later.filter(({ received }) => isHandledBefore(received, delivery.received))
    if (early.length === 0)
      this.#earliest.set(hash, [delivery, ...later.filter(({ sent }) => sent.version !== version).slice(0, 1)])
    return early
  }
}

/** A handler gets the events of one transaction in the order of their ids. */
function isHandledBefore(one: ReceivedRow, other: ReceivedRow): boolean {
  return one.version === other.version || one.at === other.at ? BigInt(one.id) < BigInt(other.id) : one.at < other.at
}

/**
 * Judges an event that took effect after a later one. Where the commits are not known, the order in which they were published
 * decides. Undefined if the order is right. Pure.
 */
export function disorderOf(
  late: Delivery,
  early: Delivery,
  byCommits: ReturnType<typeof verdictOf>,
): DeliveryDisorder | undefined {
  const replayed = [late, early].filter(({ sent }) => sent.isRequeued)
  if (
    late.received.isRequeued ||
    late.received.isRepaired ||
    replayed.some(({ sent, received }) => sent.readyAt <= received.at)
  )
    return 'requeued'
  // A replay after the effect explains nothing. It has overwritten the commit and the time, so only the ids are left.
  if (replayed.length > 0) return 'outOfOrder'
  if (byCommits !== 'undecided') return byCommits === 'out of order' ? 'outOfOrder' : undefined
  if (!hasSentOrder(late.sent, early.sent)) return 'undecided'
  return late.sent.at <= early.sent.at ? 'outOfOrder' : undefined
}

/**
 * Whether the times of two events show the order in which they were sent.
 *
 * A relay gives the events that it stores together the same time, and adds a microsecond where a key left the order of its ids.
 * Relays of earlier releases read the clock for each row, in any order. Updating a row takes about 10 microseconds, so their
 * times are further apart.
 */
export function hasSentOrder(one: SentRow, other: SentRow): boolean {
  if (!one.isPublished || !other.isPublished) return false
  return one.version !== other.version || Math.abs(one.at - other.at) <= 2
}
