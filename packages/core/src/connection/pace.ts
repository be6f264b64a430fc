import { backoff, longestTimerMs } from '../contract/waits.ts'

/** The waits of a loop. */
export interface Pace {
  /** Waits `ms`, or until `wake`. A call of `wake` since the last wait ends it immediately. */
  wait(ms: number): Promise<void>
  readonly wake: () => void
}

export function createPace(): Pace {
  let woken = false
  let end: (() => void) | undefined
  return {
    async wait(ms) {
      if (!woken) {
        await new Promise<void>((resolve) => {
          const timer = setTimeout(resolve, Math.max(0, Math.min(ms, longestTimerMs)))
          end = () => {
            clearTimeout(timer)
            resolve()
          }
        })
        end = undefined
      }
      woken = false
    },
    wake() {
      woken = true
      end?.()
    },
  }
}

/** The result of work that timed out. */
export const late: unique symbol = Symbol('late')

/** The value of `work`, or `late` when it takes longer than `ms`. The work itself continues. */
export async function within<T>(work: Promise<T>, ms: number): Promise<T | typeof late> {
  let timer: NodeJS.Timeout | undefined
  const deadline = new Promise<typeof late>((resolve) => {
    timer = setTimeout(resolve, Math.min(ms, longestTimerMs), late)
  })
  try {
    return await Promise.race([work, deadline])
  } finally {
    clearTimeout(timer)
  }
}

/** Waits of growing length between two connection attempts: 50 ms, doubling to 2 s. */
export function retryPauseMs(failures: number): number {
  return backoff(failures, { minMs: 50, maxMs: 2000 })
}
