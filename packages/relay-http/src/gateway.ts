import { createRecent } from './recent.ts'
import { createShared } from './shared-results.ts'

/**
 * Decides what a 502 or 504 is about. A gateway answers them when its receiver is down, and also when one event crashes it.
 * As an outage, that event would block its key forever.
 */
export interface Gateways {
  accepted(destination: string): void
  /** True if the receiver accepted another event since this one last failed, or if `works` says that it runs. */
  blames(eventId: string, destination: string, works: () => Promise<boolean>): Promise<boolean>
}

export function createGateways(): Gateways {
  const acceptedAt = createRecent<number>()
  const failedAt = createRecent<number>()
  const questions = createShared<boolean>()
  const down = createRecent<boolean>()
  let clock = 0

  /** A receiver that was down may have returned only after the event failed. */
  async function hasWorked(destination: string, works: () => Promise<boolean>): Promise<boolean> {
    const wasDown = down.get(destination) === true
    const isUp = await works()
    down.set(destination, !isUp)
    return isUp && !wasDown
  }

  return {
    accepted(destination) {
      acceptedAt.set(destination, ++clock)
      down.set(destination, false)
    },
    async blames(eventId, destination, works) {
      const isAlone = (acceptedAt.get(destination) ?? 0) > (failedAt.get(eventId) ?? Infinity)
      failedAt.set(eventId, clock)
      return isAlone || questions(destination, () => hasWorked(destination, works))
    },
  }
}
