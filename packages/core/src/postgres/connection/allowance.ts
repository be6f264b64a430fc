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
