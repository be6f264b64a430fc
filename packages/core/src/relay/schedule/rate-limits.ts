import { slotCount } from '../../postgres/schema/lane.ts'
import type { RateBudget } from './rate-budget.ts'

/** How many events one relay may send now, by the limits of their destination and their topic. Owns no timer. */
export interface RateLimits {
  has(destination: string): boolean
  /** How many events may be sent now; Infinity without a limit. */
  room(destination: string, topic?: string): number
  /** Whether the last call of `room` found none. Unlike that call, this one books no turn. */
  isReached(destination: string, topic?: string): boolean
  take(destination: string, events: number, topic?: string): void
  /** Destinations and topics at their limit, with the events a second of the whole group. */
  reached(): readonly { readonly destination: string; readonly perSecond: number }[]
  /** When to try again what was at its limit; Infinity if there is nothing. */
  nextAt(): number
}

export interface RateLimitsOptions {
  readonly budget: RateBudget
  /** Slots of this relay, and so its part of the limit. */
  readonly slots: () => number
  readonly now: () => number
}

/**
 * What may be sent in one go after a pause, as a part of a second. A relay wakes up to 20 times a second while it is at a
 * limit.
 */
const burst = 0.1

/** An unused turn expires, or all outboxes would send theirs together after an outage. */
const turnMs = 1000

/** Events that a relay has paid for in advance, and may send at `at`. */
interface Booking {
  readonly at: number
  readonly intervalMs: number
  events: number
}

/**
 * A relay sends its part of the limit: as many 256ths as it has slots. So a group never exceeds the limit together, without a
 * word between its relays.
 *
 * A relay without room books the next turn. So relays that share a budget take turns, and each wakes only for its own.
 */
export function createRateLimits({ budget, slots, now }: RateLimitsOptions): RateLimits {
  const { paidAt } = budget
  const turns = new Map<string, Booking>()
  /** The names without room, and when they have some. */
  const full = new Map<string, number>()

  function stateOf(name: string, ofGroup: number): { intervalMs: number; paid: number; most: number } {
    const own = (ofGroup * slots()) / slotCount
    const intervalMs = 1000 / own
    const most = Math.max(1, Math.floor(own * burst))
    return { intervalMs, most, paid: Math.max(paidAt.get(name) ?? -Infinity, now() - most * intervalMs) }
  }

  /** A turn counts only while another relay has paid behind it. Otherwise this relay gets its payment back. */
  function turnOf(name: string): Booking | undefined {
    const turn = turns.get(name)
    if (turn === undefined) return undefined
    if (paidAt.get(name) === turn.at) paidAt.set(name, turn.at - turn.events * turn.intervalMs)
    else if (turn.events > 0 && now() <= turn.at + turnMs) return turn
    turns.delete(name)
    return undefined
  }

  function roomOf(name: string): number {
    const ofGroup = budget.perSecond(name)
    if (ofGroup === undefined) return Infinity
    if (slots() === 0) return 0
    const turn = turnOf(name)
    if (turn !== undefined && now() < turn.at) return 0
    full.delete(name)
    if (turn !== undefined) return turn.events
    const { intervalMs, paid, most } = stateOf(name, ofGroup)
    // Rounding must not make a paid interval a little too short.
    const room = Math.floor((now() - paid) / intervalMs + 1e-6)
    if (room > 0) return room
    const events = Math.ceil(most / 2)
    const at = paid + events * intervalMs
    turns.set(name, { at, intervalMs, events })
    paidAt.set(name, at)
    full.set(name, at)
    return 0
  }

  function takeOf(name: string, events: number): void {
    const ofGroup = budget.perSecond(name)
    if (ofGroup === undefined) return
    const turn = turnOf(name)
    const booked = Math.min(events, turn?.events ?? 0)
    if (turn !== undefined) turn.events -= booked
    if (booked === events) return
    const { intervalMs, paid } = stateOf(name, ofGroup)
    paidAt.set(name, paid + (events - booked) * intervalMs)
  }

  const ownLimit = (destination: string, topic?: string): string | undefined =>
    topic === undefined ? undefined : budget.limitedTopic(topic, destination)

  return {
    has: (destination) => budget.perSecond(destination) !== undefined,
    room(destination, topic) {
      const limited = ownLimit(destination, topic)
      return Math.min(roomOf(destination), limited === undefined ? Infinity : roomOf(limited))
    },
    isReached: (destination, topic) => full.has(destination) || full.has(ownLimit(destination, topic) ?? destination),
    take(destination, events, topic) {
      const limited = ownLimit(destination, topic)
      takeOf(destination, events)
      if (limited !== undefined) takeOf(limited, events)
    },
    reached: () => [...full.keys()].map((name) => ({ destination: name, perSecond: budget.perSecond(name) ?? 0 })),
    nextAt() {
      let next = Infinity
      for (const [name, at] of full) {
        // If its events were paused or discarded, no key asks for room again.
        if (at <= now()) full.delete(name)
        next = Math.min(next, at)
      }
      return next
    },
  }
}
