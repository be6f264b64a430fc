import { hashMask, type SentRow } from './deliveries.sql.ts'
import type { JointDelivery } from './joint-delivery.ts'

/** An event, its inbox, and the inbox of a later event of its key. */
export interface KeySplit {
  readonly sent: SentRow
  readonly inboxes: readonly number[]
}

const isSplit = -1

/**
 * Finds the keys of one outbox whose events went to different inboxes. It does no I/O.
 *
 * It remembers at most `mostKeys` keys. If there are more, it keeps those with the lower hashes, and asks for another pass over the events.
 */
export class SplitKeys {
  /** The split keys of the finished passes. */
  count = 0
  readonly #mostExamples: number
  readonly #mostKeys: number
  readonly #inboxOf = new Map<number, number>()
  readonly #examples = new Map<number, KeySplit>()
  #lowest = 0
  #width = hashMask + 1

  constructor(mostExamples: number, mostKeys = 500_000) {
    this.#mostExamples = mostExamples
    this.#mostKeys = mostKeys
  }

  get examples(): KeySplit[] {
    return [...this.#examples.values()]
  }

  isOfPass({ hash }: Pick<SentRow, 'hash'>): boolean {
    return hash !== null && hash >= this.#lowest && hash < this.#lowest + this.#width
  }

  /** An event that is in several inboxes is reported as such, and does not also make its key split. */
  add({ sent, effects }: Pick<JointDelivery, 'sent' | 'effects'>): void {
    const [inbox] = effects
    if (inbox === undefined || effects.length > 1 || sent.hash === null || !this.isOfPass(sent)) return
    const known = this.#inboxOf.get(sent.hash) ?? inbox
    if (known === isSplit) return
    this.#inboxOf.set(sent.hash, known === inbox ? inbox : isSplit)
    if (known !== inbox && this.#examples.size < this.#mostExamples)
      this.#examples.set(sent.hash, { sent, inboxes: [inbox, known] })
    while (this.#inboxOf.size > this.#mostKeys) this.#halve()
  }

  /** Ends a pass, and returns whether keys are left for another pass. */
  nextPass(): boolean {
    for (const inbox of this.#inboxOf.values()) if (inbox === isSplit) this.count += 1
    this.#inboxOf.clear()
    this.#lowest += this.#width
    return this.#lowest <= hashMask
  }

  #halve(): void {
    this.#width /= 2
    for (const hash of this.#inboxOf.keys()) if (!this.isOfPass({ hash })) this.#inboxOf.delete(hash)
  }
}
