import { setTimeout as delay } from 'node:timers/promises'
import { firstAbort, orAbort } from './first-abort.ts'

/** Longest wait of one timer: a larger number of milliseconds overflows and fires immediately. */
export const longestTimerMs: number = 2 ** 31 - 1

/** Resolves with true after `ms`, or with false as soon as the signal aborts. */
export function sleep(ms: number, signal: AbortSignal): Promise<boolean> {
  return delay(Math.min(ms, longestTimerMs), true, { signal }).catch(() => false)
}

export interface Deadline {
  readonly ms: number
  /** The message of the error at the deadline. Default: "no answer within … ms". */
  readonly message?: string
  /** Ends the wait earlier, with its reason. */
  readonly signal?: AbortSignal
}

/** The result of `work`. Rejects at the deadline or with the signal, also if `work` ignores the signal that it gets. */
export async function withDeadline<T>(
  { ms, message = `no answer within ${String(ms)} ms`, signal }: Deadline,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const late = new AbortController()
  const timer = setTimeout(() => late.abort(new Error(message)), Math.min(ms, longestTimerMs))
  const limit = firstAbort(signal === undefined ? [late.signal] : [signal, late.signal])
  try {
    return await orAbort(work(limit.signal), limit.signal)
  } finally {
    clearTimeout(timer)
    limit.release()
  }
}

/** A wait in ms that begins at `minMs`, and doubles with each earlier failure up to `maxMs`. */
export function backoff(
  failures: number,
  { minMs, maxMs }: { readonly minMs: number; readonly maxMs: number },
): number {
  // The exponent is limited, because 0 times Infinity is not a number.
  return Math.min(maxMs, minMs * 2 ** Math.min(failures, 30))
}
