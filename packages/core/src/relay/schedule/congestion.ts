import type { Outcome } from '../publish/outcome.ts'

/** The state when a call began. */
export interface CallStart {
  readonly number: number
  readonly at: number
  readonly acknowledged: number
  /** Its event has timed out before. The answer may be for that earlier call, so it has overtaken nothing. */
  readonly isRetry?: boolean
}

/**
 * Notices that the relay sends more than the way to the broker carries, and limits the events in flight. No I/O and no clock.
 *
 * Calls then queue up: earlier ones are acknowledged after more than half of the timeout, and no later one overtakes. A call that
 * fails in such a queue says nothing about its event. An event that hangs is overtaken, and in an outage nothing is acknowledged.
 *
 * Calls also queue up behind one that hangs on their connection. Only the first of them can be at fault.
 */
export class Congestion {
  readonly #timeoutMs: number
  #limit = Infinity
  #calls = 0
  #acknowledged = 0
  /** The last call to begin, of those that were acknowledged. */
  #latestAcknowledged = 0
  #slowAt = -Infinity
  /** The calls that began while one that timed out was open: those after `first`, up to `last`. */
  #behind = { first: 0, last: 0 }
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
  end(start: CallStart, { acknowledged, failure, isEventAtFault }: Outcome, now: number): boolean {
    const tookMs = now - start.at
    if (acknowledged > 0) {
      this.#acknowledged += acknowledged
      if (start.isRetry !== true) this.#latestAcknowledged = Math.max(this.#latestAcknowledged, start.number)
      this.#quickestMs = Math.min(this.#quickestMs, tookMs)
      if (tookMs > this.#timeoutMs / 2 && failure === undefined) this.#slowAt = now
      if (tookMs - this.#quickestMs < this.#timeoutMs / 4) this.#limit += acknowledged
    }
    if (failure?.kind !== 'unknown' || this.#latestAcknowledged > start.number) return false
    const { first, last } = this.#behind
    const isBehind = first < start.number && start.number <= last
    if (failure.timedOut === true) this.#behind = { first: isBehind ? first : start.number, last: this.#calls }
    if (now >= this.#slowAt + this.#timeoutMs) return isBehind && isEventAtFault !== true
    if (failure.timedOut === true) {
      this.#limit = Math.min(this.#limit, Math.ceil(Math.max(1, this.#acknowledged - start.acknowledged) / 2))
      this.#quickestMs = Infinity
    }
    return true
  }
}
