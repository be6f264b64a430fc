import { goneMs, lookMs } from './dead-relays.ts'

/** A lease is renewed three times before it would expire. */
const renewalsPerLease = 3

/** How long after the end of another relay's lease to check whether it was renewed, in ms. */
const afterExpiryMs = 50

/** How often a new relay checks for its share of the slots, in ms. */
const askAgainMs = 250

/**
 * Decides whether the lease holds, and when its next statement is due. No I/O and no clock.
 *
 * Every limit counts from when a statement was sent. So the lease ends here before other relays could consider it expired.
 */
export class LeaseClock {
  readonly beatMs: number
  readonly #leaseMs: number
  #expiresAt = 0
  /** When the noted backend of this relay was last known to run. It is Infinity while no backend is noted. */
  #ranAt = Infinity
  #hasJoined = false
  #askedAt: number | undefined
  #nextBeat = 0
  #nextLook = Infinity
  #isHurried = false
  /** Until this time, heartbeats note no backend. */
  #slowUntil = -Infinity

  constructor(leaseMs: number) {
    this.#leaseMs = leaseMs
    this.beatMs = leaseMs / renewalsPerLease
  }

  get hasJoined(): boolean {
    return this.#hasJoined
  }

  /** A heartbeat renews the lease. A look finds dead relays, and shows that the noted backend of this relay still runs. */
  get next(): { readonly is: 'heartbeat' | 'look'; readonly at: number } {
    if (this.#isHurried) return { is: 'heartbeat', at: 0 }
    return this.#nextBeat < this.#nextLook
      ? { is: 'heartbeat', at: this.#nextBeat }
      : { is: 'look', at: this.#nextLook }
  }

  holds(now: number): boolean {
    return this.hasJoined && now < Math.min(this.#expiresAt, this.#ranAt + goneMs)
  }

  /** Whether the latest renewal is so old that the next one must go before any other statement. */
  needsRenewal(now: number): boolean {
    return now >= this.#expiresAt - this.#leaseMs + this.beatMs
  }

  mayNameProcess(now: number): boolean {
    return now >= this.#slowUntil
  }

  /**
   * Takes the times of a heartbeat or a look. A relay that has noted its backend must see that backend again within `goneMs`, which
   * needs two answers in that time. After a slower answer, it notes no backend for one lease, and works as it does behind a pooler.
   */
  answered(asked: number, now: number): void {
    const tookMs = now - asked
    this.#nextLook = Math.min(this.#nextLook, this.#ranAt + goneMs - 2 * tookMs)
    if (tookMs <= goneMs / 2) return
    this.#slowUntil = now + this.#leaseMs
    if (this.#ranAt < Infinity) this.hurry()
  }

  /** It holds nothing until it has registered and joined again. */
  reset(): void {
    this.#hasJoined = false
    this.#askedAt = undefined
    this.#expiresAt = 0
  }

  hurry(): void {
    this.#isHurried = true
  }

  beginBeat(): void {
    this.#isHurried = false
  }

  /** A heartbeat is about to note its backend. Other relays may see that note although the answer is lost. */
  naming(sent: number): void {
    this.#ranAt = Math.min(this.#ranAt, sent)
  }

  renewed(sent: number, process: string | undefined): void {
    this.#expiresAt = sent + this.#leaseMs
    this.#ranAt = process === undefined ? Infinity : sent
    this.#nextLook = process === undefined ? Infinity : Math.min(this.#nextLook, sent + lookMs)
  }

  /** It has read its slots. */
  joined(): void {
    this.#hasJoined = true
  }

  /** Another lease that expires before the next heartbeat is checked when it does: its owner may be dead. */
  endBeat(otherExpiresAt: number, sent: number): void {
    this.#nextBeat = Math.min(sent + this.beatMs, otherExpiresAt + afterExpiryMs)
  }

  /**
   * Others own more than their share. Returns whether to notify them. Their answer does not come with `listen: false` or behind
   * a pooler, so heartbeats are frequent for a while.
   */
  wantsShare(now: number): boolean {
    const isFirst = this.#askedAt === undefined
    this.#askedAt ??= now
    if (now < this.#askedAt + this.#leaseMs / 2) this.#nextBeat = Math.min(this.#nextBeat, now + askAgainMs)
    return isFirst
  }

  looked(sent: number, nextAt: number): void {
    this.#ranAt = sent
    this.#nextLook = nextAt
  }
}
