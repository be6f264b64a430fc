import { createAllowance } from '../../connection/allowance.ts'
import type { SettleEntry } from '../../storage/relay/settle.ts'

/** Outcomes of one key that wait to be stored. */
export interface Queued {
  readonly slot: number
  readonly entries: readonly SettleEntry[]
}

/** Under a steady load, acknowledgements wait this long for others, in ms. A kill publishes those that wait again. */
const storeEveryMs = 1000

/** Events in one statement. Larger ones gain nothing more and hold their row locks longer. */
const mostTogether = 2000

/**
 * Acknowledged events are saved in this many statements if there are enough of them. The copy of a changed row costs
 * less WAL if its page has room, which comes from rows of the page that an earlier statement changed: 409 bytes an
 * event, and 471 in a single statement. Divided by slot, because the events of a key must be saved in order: an event
 * published again after a crash is then followed by all later ones of its key.
 */
const parts = 8
const minToDivide = 400

/** Decides when outcomes are stored, and which share a statement. No I/O and no clock. */
export class SettleQueue<Item extends Queued> {
  readonly #enough: number
  readonly #hasMore: () => boolean
  readonly #allowance = createAllowance(storeEveryMs)
  #items: Item[] = []
  #events = 0
  #isHurried = false
  #wasFull = false

  /**
   * @param enough this many acknowledgements do not wait for more
   * @param hasMore whether more outcomes are on their way. A pause between two pages of a backlog is not its end.
   */
  constructor(enough: number, hasMore: () => boolean) {
    this.#enough = enough
    this.#hasMore = hasMore
  }

  get length(): number {
    return this.#items.length
  }

  add(item: Item): void {
    this.#items.push(item)
    this.#events += item.entries.length
    this.#isHurried ||= !isAcknowledged(item)
  }

  /** Work waits for the outcomes that are here or about to come, so they must not wait for more. */
  hurry(): void {
    this.#isHurried = true
  }

  waitMs(now: number): number {
    const isEndOfBacklog = this.#wasFull && !this.#hasMore()
    return this.#isHurried || this.#events >= this.#enough || isEndOfBacklog ? 0 : this.#allowance.waitMs(now)
  }

  /** The items of the next statements. All have a failure or none has: acknowledgements use a cheaper statement. */
  take(now: number): Item[][] {
    const taken: Item[] = []
    const rest: Item[] = []
    const isPlain = this.#items[0] !== undefined && isAcknowledged(this.#items[0])
    let events = 0
    for (const item of this.#items) {
      const fits = taken.length === 0 || events + item.entries.length <= mostTogether
      if (!fits || isAcknowledged(item) !== isPlain) rest.push(item)
      else {
        taken.push(item)
        events += item.entries.length
      }
    }
    this.#wasFull = this.#events >= this.#enough || (this.#wasFull && this.#hasMore())
    this.#allowance.take(now)
    this.#items = rest
    this.#events -= events
    this.#isHurried &&= rest.length > 0
    if (events < minToDivide || !isPlain) return [taken]
    const divided = Array.from({ length: parts }, (_, part) => taken.filter(({ slot }) => slot % parts === part))
    return divided.filter((items) => items.length > 0)
  }
}

export function isAcknowledged({ entries }: Queued): boolean {
  return entries.every(({ failure }) => failure === undefined)
}
