/* eslint-disable no-restricted-globals -- This file owns the timers that publish calls share. */
import { longestTimerMs } from '../../kit/waits.ts'

export interface Deadlines {
  /**
   * Runs `work` with a signal that aborts at the deadline, and returns undefined when it has not ended `graceMs` after
   * that. The work itself continues.
   */
  run<T>(work: (signal: AbortSignal) => Promise<T>): Promise<{ readonly value: T } | undefined>
  /** Aborts everything that runs. */
  abortAll(reason: Error): void
}

/** The reason of a signal that aborted at its deadline, and not because the relay stops. */
export class DeadlineError extends Error {}

/** Work that begins within a hundredth of the deadline shares one timer. */
const sharesOfATime = 100

interface Work {
  readonly controller: AbortController
  readonly giveUp: () => void
}

/** Work with the same deadline. */
interface Bucket {
  readonly works: Set<Work>
  /** Until when work may join it. */
  readonly until: number
}

/**
 * Deadlines for many short calls. With a timer and its listeners for each, an event with its own key cost the relay 56
 * us; with shared ones 43. A deadline is late by at most a hundredth. No timer keeps the process alive: the work itself
 * does.
 */
export function createDeadlines({ ms, graceMs }: { readonly ms: number; readonly graceMs: number }): Deadlines {
  const open = new Set<Bucket>()
  let current: Bucket | undefined

  function join(): Bucket {
    const now = performance.now()
    if (current !== undefined && now < current.until) return current
    const made: Bucket = { works: new Set(), until: now + ms / sharesOfATime }
    current = made
    open.add(made)
    const expire = (): void => {
      open.delete(made)
      abort(made, new DeadlineError(`no answer within ${String(ms)} ms`))
    }
    setTimeout(expire, Math.min(ms + ms / sharesOfATime, longestTimerMs)).unref()
    return made
  }

  function abort({ works }: Bucket, reason: Error): void {
    const aborted = [...works]
    for (const { controller } of aborted) controller.abort(reason)
    const giveUp = (): void => {
      for (const work of aborted) work.giveUp()
    }
    setTimeout(giveUp, graceMs).unref()
  }

  return {
    async run<T>(work: (signal: AbortSignal) => Promise<T>) {
      const { works } = join()
      const controller = new AbortController()
      let entry: Work | undefined
      try {
        return await new Promise<{ readonly value: T } | undefined>((resolve, reject) => {
          works.add((entry = { controller, giveUp: () => resolve(undefined) }))
          work(controller.signal).then((value) => resolve({ value }), reject)
        })
      } finally {
        if (entry !== undefined) works.delete(entry)
      }
    },
    abortAll(reason) {
      for (const bucket of open) abort(bucket, reason)
    },
  }
}
