/** With more waiting events than this, or more calls of `note`, an outbox is busy. */
export const mostEvents = 32
const mostNotes = 10

/**
 * Decides whether a relay of `relayMany` takes only the slots that have events. No I/O and no clock.
 *
 * To take, divide and release all 256 slots writes 140 kB of WAL, which is too much for a lone event. So such a relay starts
 * sparse: other relays do not count it, and it gives up nothing. Once its outbox is busy, it takes its share like any other.
 */
export class Demand {
  #notesLeft = 0

  get isSparse(): boolean {
    return this.#notesLeft > 0
  }

  begin(): void {
    this.#notesLeft = mostNotes
  }

  /** An event may wait in a slot of no relay. True if a heartbeat should look for it. */
  note(): boolean {
    return this.#notesLeft-- > 0
  }

  /** The slots to take for events that wait in these, one for each. Undefined if it takes its share from now on. */
  slotsFor(waiting: readonly number[]): number[] | undefined {
    if (waiting.length > mostEvents) this.#notesLeft = 0
    return this.isSparse ? [...new Set(waiting)] : undefined
  }
}
