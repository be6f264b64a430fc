import type { SlotTable } from './slot-table.ts'

/** An event that was in flight in this many crashes is their cause. */
export const crashesUntilFailed = 3

/**
 * How long all other events of the isolated slots wait for a suspected one at most, in ms. It may have been deleted.
 */
const preferenceMs = 1000

/**
 * Finds the event that crashes the process that publishes it. No I/O and no clock.
 *
 * A slot whose owners crashed twice in a row is isolated: it publishes one event at a time, and stores it as the
 * suspect before. Isolated slots publish in parallel, so a crash leaves a suspect in each of them. The suspect of a
 * crash is then published before the other events of the isolated slots, and without any of them in flight. So the next
 * attempt clears an innocent event, and only the cause is there three times. A slot that was owned for a whole lease
 * without a crash is no longer isolated.
 */
export interface Isolation {
  applies(slot: number): boolean
  /** Whether this event of an isolated slot may be published now. */
  mayStart(slot: number, eventId: string, now: number): boolean
  start(slot: number, eventId: string): void
  /** The event has an outcome, and the process is alive. */
  cameThrough(slot: number): void
  /** Ends the turn of a slot. Returns the event that did not crash the process. */
  end(slot: number): string | undefined
  /** Until when all others wait for a suspected event; Infinity when none waits. */
  waitsUntil(now: number): number
}

interface Turn {
  readonly eventId: string
  readonly alone: boolean
  cameThrough: boolean
}

export function createIsolation(slots: SlotTable): Isolation {
  const turns = new Map<number, Turn>()
  let preferred: { readonly slot: number; readonly until: number } | undefined

  const isSuspected = (slot: number, eventId: string): boolean => slots.suspicion(slot, eventId) > 0

  return {
    applies: (slot) => slots.isolated(slot),
    mayStart(slot, eventId, now) {
      const alone = isSuspected(slot, eventId)
      const isBlocked = [...turns.values()].some((other) => alone || other.alone)
      if (alone && isBlocked) preferred ??= { slot, until: now + preferenceMs }
      const isPreferring = preferred !== undefined && now < preferred.until && slots.isolated(preferred.slot)
      return !isBlocked && !turns.has(slot) && (alone || !isPreferring)
    },
    start(slot, eventId) {
      preferred = undefined
      turns.set(slot, { eventId, alone: isSuspected(slot, eventId), cameThrough: false })
    },
    cameThrough(slot) {
      const turn = turns.get(slot)
      if (turn !== undefined) turn.cameThrough = true
    },
    end(slot) {
      const turn = turns.get(slot)
      turns.delete(slot)
      return turn?.cameThrough === true ? turn.eventId : undefined
    },
    waitsUntil: (now) => (preferred !== undefined && preferred.until > now ? preferred.until : Infinity),
  }
}
