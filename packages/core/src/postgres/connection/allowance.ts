/** Lets a few actions pass immediately, and spaces out more of them. So batching begins with load. No I/O and no clock. */
export interface Allowance {
  /** How long the next action has to wait, in ms. */
  waitMs(now: number): number
  /** `slowerMs` replaces the usual interval for this action, if it is longer. */
  take(now: number, slowerMs?: number): void
}

const burst = 3

export function createAllowance(everyMs: number): Allowance {
  /** When all actions so far would have passed, had each waited for its interval. */
  let paidAt = -Infinity
  let intervalMs = everyMs
  return {
    waitMs: (now) => Math.max(0, paidAt - (burst - 1) * intervalMs - now),
    take(now, slowerMs = 0) {
      intervalMs = Math.max(everyMs, slowerMs)
      paidAt = Math.min(Math.max(paidAt, now) + intervalMs, now + burst * intervalMs)
    },
  }
}

/**
 * Under load, a writer sends one wake-up in this many ms, and a relay with quick rounds follows one. It equals the default of
 * `pollMinMs`. A relay with slow rounds follows fewer wake-ups, so their events can then wait a little longer than events without a wake-up.
 */
const wakeUpPaceMs = 10

/** Paces the wake-ups of a writer, or the polls that follow them. */
export function wakeUpAllowance({ lowLatency }: { readonly lowLatency?: boolean | undefined }): Allowance {
  return createAllowance(lowLatency === true ? 0 : wakeUpPaceMs)
}
