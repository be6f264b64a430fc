import { backoff } from '../../kit/waits.ts'

export interface Backoff {
  readonly baseMs: number
  readonly capMs: number
}

/**
 * The wait after the n-th counted failure: exponential with equal jitter, uniform in [d/2, d] for d = min(cap, base *
 * 2^(n-1)). Full jitter was rejected because it can draw close to 0 on any attempt. Base 0 retries at the next poll. A
 * random value outside 0 to 1 counts as 1: a time computed from it could not be stored.
 */
export function backoffMs(failures: number, { baseMs, capMs }: Backoff, random: () => number): number {
  const longest = backoff(Math.max(failures, 1) - 1, { minMs: baseMs, maxMs: capMs })
  const drawn: unknown = random()
  return longest / 2 + ((typeof drawn === 'number' && drawn >= 0 && drawn <= 1 ? drawn : 1) * longest) / 2
}
