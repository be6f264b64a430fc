/* eslint-disable no-restricted-globals -- This file owns the timer that paces a loop. */
import { backoff, longestTimerMs } from '../../kit/waits.ts'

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

/** Waits of growing length between two connection attempts: 50 ms, doubling to 2 s. */
export function retryPauseMs(failures: number): number {
  return backoff(failures, { minMs: 50, maxMs: 2000 })
}
