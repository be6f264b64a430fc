/** Lets a few actions pass immediately, and spaces out more of them. So batching begins with load. No I/O and no clock. */
export interface Allowance {
  /** How long the next action has to wait, in ms. */
  waitMs(now: number): number
  take(now: number): void
}

const burst = 3

export function createAllowance(everyMs: number): Allowance {
  /** When all actions so far would have passed, had each waited for its interval. */
  let paidAt = -Infinity
  return {
    waitMs: (now) => Math.max(0, paidAt - (burst - 1) * everyMs - now),
    take(now) {
      paidAt = Math.min(Math.max(paidAt, now) + everyMs, now + burst * everyMs)
    },
  }
}

/**
 * Under load, a writer sends one wake-up in this many ms, and a relay follows one. It equals the default of `pollMinMs`, because a
 * slower pace would make events with a wake-up wait longer than events without one.
 */
const wakeUpPaceMs = 10

/** Paces the wake-ups of a writer, or the polls that follow them. */
export function wakeUpAllowance({ lowLatency }: { readonly lowLatency?: boolean | undefined }): Allowance {
  return createAllowance(lowLatency === true ? 0 : wakeUpPaceMs)
}
