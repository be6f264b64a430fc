import { slotCount } from '../../contract/lane.ts'

/** Events a second: for each destination, or only for those that it names. */
export type RateLimit = number | Readonly<Record<string, number>>

/** How many events may go to each destination now. Owns no timer. */
export interface RateLimits {
  has(destination: string): boolean
  /** How many events may be sent now; Infinity without a limit. */
  room(destination: string): number
  take(destination: string, events: number): void
  /** Destinations at their limit, with the events a second of the whole group. */
  reached(): readonly { readonly destination: string; readonly perSecond: number }[]
  /** When to try a destination again that was at its limit; Infinity if there is none. */
  nextAt(): number
}

export interface RateLimitsOptions {
  readonly limit: RateLimit | undefined
  /** Slots of this relay, and so its part of the limit. */
  readonly slots: () => number
  readonly now: () => number
}

/**
 * What may be sent in one go after a pause, as a part of a second. A relay wakes up to 20 times a second while it is at a
 * limit.
 */
const burst = 0.1

/**
 * A relay sends its part of the limit: as many 256ths as it has slots. So a group never exceeds the limit together, without a
 * word between its relays.
 *
 * For each destination it keeps the time at which all earlier events were paid for, at one interval each.
 */
export function createRateLimits({ limit, slots, now }: RateLimitsOptions): RateLimits {
  const paidAt = new Map<string, number>()
  const full = new Set<string>()

  const perSecond = (destination: string): number | undefined =>
    typeof limit === 'object' ? (Object.hasOwn(limit, destination) ? limit[destination] : undefined) : limit

  function stateOf(destination: string, ofGroup: number): { intervalMs: number; paid: number; most: number } {
    const own = (ofGroup * slots()) / slotCount
    const intervalMs = 1000 / own
    const most = Math.max(1, Math.floor(own * burst))
    return { intervalMs, most, paid: Math.max(paidAt.get(destination) ?? 0, now() - most * intervalMs) }
  }

  return {
    has: (destination) => perSecond(destination) !== undefined,
    room(destination) {
      const ofGroup = perSecond(destination)
      if (ofGroup === undefined) return Infinity
      const { intervalMs, paid } = stateOf(destination, ofGroup)
      // Rounding must not make a paid interval a little too short.
      const room = Math.floor((now() - paid) / intervalMs + 1e-6)
      if (room > 0) full.delete(destination)
      else full.add(destination)
      return room
    },
    take(destination, events) {
      const ofGroup = perSecond(destination)
      if (ofGroup === undefined) return
      const { intervalMs, paid } = stateOf(destination, ofGroup)
      paidAt.set(destination, paid + events * intervalMs)
    },
    reached: () => [...full].map((destination) => ({ destination, perSecond: perSecond(destination) ?? 0 })),
    nextAt() {
      let next = Infinity
      for (const destination of full) {
        const { intervalMs, paid, most } = stateOf(destination, perSecond(destination) ?? 0)
        const at = paid + Math.ceil(most / 2) * intervalMs
        // If its events were paused or discarded, no key asks for room again.
        if (at <= now()) full.delete(destination)
        next = Math.min(next, at)
      }
      return next
    },
  }
}
