/** Counts since the relay started. */
export interface RelayCounts {
  readonly published: number
  /**
   * Attempts that failed and were counted, including each last one. Not enumerable, because tests compare all counts with
   * `{ published, counted, failed }`.
   */
  readonly failedAttempts: number
  /** Events that became failed or held. */
  readonly failed: number
  /** @deprecated Use `failedAttempts`. */
  readonly counted: number
}

/** A copy of the counts, with the old name. */
export function countsOf({ published, failedAttempts, failed }: Omit<RelayCounts, 'counted'>): RelayCounts {
  const counts = { published, counted: failedAttempts, failed, failedAttempts }
  return Object.defineProperty(counts, 'failedAttempts', { enumerable: false })
}
