/**
 * How long a relay has lately waited for an answer and for a commit, in ms. A relay stores this under the key `slow` of its state, so
 * that `status` does not blame the broker.
 */
export interface SlowReport {
  readonly answer: number
  readonly commit: number
}

/** With the default options, relays keep publishing while their waits are shorter than these. */
export const slowLimitsMs: SlowReport = { answer: 3000, commit: 15_000 }

/** An event needs about three answers from its write to its stored outcome. From this wait on, that alone makes it late for `status`. */
export const noticeableMs = 1000
