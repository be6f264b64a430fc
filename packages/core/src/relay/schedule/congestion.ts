import type { Outcome } from '../publish/outcome.ts'

/** The state when a call began. */
export interface CallStart {
  readonly number: number
  readonly at: number
  readonly acknowledged: number
}

/**
 * Notices that the relay sends more than the way to the broker carries, and limits the events in flight. No I/O and no clock.
 *
 * Calls then queue up: earlier ones are acknowledged after more than half of the timeout, and no later one overtakes. A call that
 * fails in such a queue says nothing about its event. An event that hangs is overtaken, and in an outage nothing is acknowledged.
 */
export class Congestion {
  readonly #timeoutMs: number
  #limit = Infinity
  #calls = 0
  #acknowledged = 0
  /** The last call to begin, of those that were acknowledged. */
  #latestAcknowledged = 0
  #slowAt = -Infinity
  /** The quickest call since the limit was lowered. What a call takes beyond it is time in the queue. */
  #quickestMs = Infinity

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs
  }

  /** After a timeout, half of what arrived in that time. It doubles with each round of calls that hardly queue. */
  get limit(): number {
    return this.#limit
  }

  begin(now: number): CallStart {
    return { number: ++this.#calls, at: now, acknowledged: this.#acknowledged }
  }

  /** True if the call failed because of the queue. */
  end(start: CallStart, { acknowledged, failure }: Outcome, now: number): boolean {
    const tookMs = now - start.at
    if (acknowledged > 0) {
      this.#acknowledged += acknowledged
      this.#latestAcknowledged = Math.max(this.#latestAcknowledged, start.number)
      this.#quickestMs = Math.min(this.#quickestMs, tookMs)
      if (tookMs > this.#timeoutMs / 2 && failure === undefined) this.#slowAt = now
      if (tookMs - this.#quickestMs < this.#timeoutMs / 4) this.#limit += acknowledged
    }
    const isInQueue = this.#latestAcknowledged <= start.number && now < this.#slowAt + this.#timeoutMs
    if (failure?.kind !== 'unknown' || !isInQueue) return false
    if (failure.timedOut === true) {
      this.#limit = Math.min(this.#limit, Math.ceil(Math.max(1, this.#acknowledged - start.acknowledged) / 2))
      this.#quickestMs = Infinity
    }
    return true
  }
}
