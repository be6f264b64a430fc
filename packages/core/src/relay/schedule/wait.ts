import type { Failure } from '../../contract/publisher.ts'

/** What a failure says about the wait before the next try. */
export type AskedWait = Pick<Failure, 'retryAfterMs' | 'waitAtLeastMs'>

/** The wait after a failure, where the relay alone would wait `ownMs`. */
export function waitMs({ retryAfterMs, waitAtLeastMs = 0 }: AskedWait, ownMs: number): number {
  return Math.max(retryAfterMs ?? ownMs, waitAtLeastMs)
}
