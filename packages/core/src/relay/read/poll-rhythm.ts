import { wakeUpAllowance } from '../../postgres/connection/allowance.ts'
import { slotCount } from '../../postgres/schema/lane.ts'

/**
 * Decides when the next poll is due. No I/O and no clock.
 *
 * - A wake-up causes one poll. Wake-ups that keep coming share their polls, unless `lowLatency` is set.
 * - An event that no wake-up announced means that a writer sends none. Polls then run every `minMs` for half a second, so
 *   a steady trickle never slows them down.
 * - Without either, polls slow down to `maxMs`.
 */
export interface PollRhythm {
  /** A wake-up named these slots of this relay, or any slot. */
  announced(slots: readonly number[] | undefined, now: number): void
  /** A round of reading begins. It sees everything that was announced before. */
  began(now: number): void
  /** A poll found new events in these slots. */
  found(slots: Iterable<number>, now: number): void
  /** More work may follow that no wake-up announces. */
  quicken(now: number): void
  /** When the next poll is due, if the last round ended at this time. */
  nextAt(endedAt: number, now: number): number
}

const quickMs = 500
/** A poll can find an event before its wake-up arrives. This is how much later that may be. */
const wakeUpDelayMs = 100
/** After this long without any wake-up, none is waited for. */
const silentMs = 10_000

export function createPollRhythm(
  minMs: number,
  maxMs: number,
  options: { readonly lowLatency?: boolean | undefined } = {},
): PollRhythm {
  const allowance = wakeUpAllowance(options)
  const announcedAt = new Float64Array(slotCount).fill(-Infinity)
  /** Slots with an event whose wake-up has not come, and since when. */
  const unannounced = new Map<number, number>()
  let heardAt = -Infinity
  let isWoken = false
  let beganAt = { last: -Infinity, before: -Infinity }
  let quickUntil = -Infinity

  function quicken(now: number): void {
    quickUntil = now + quickMs
  }

  const overdueAt = (): number => Math.min(...unannounced.values()) + wakeUpDelayMs

  return {
    quicken,
    announced(slots, now) {
      heardAt = now
      isWoken = true
      for (const slot of slots ?? announcedAt.keys()) {
        announcedAt[slot] = now
        unannounced.delete(slot)
      }
    },
    began(now) {
      beganAt = { last: now, before: beganAt.last }
      if (isWoken) allowance.take(now)
      isWoken = false
      if (now < overdueAt()) return
      quicken(now)
      unannounced.clear()
    },
    found(slots, now) {
      for (const slot of slots) {
        if ((announcedAt[slot] ?? -Infinity) > beganAt.before) continue
        if (now > heardAt + silentMs) quicken(now)
        else if (!unannounced.has(slot)) unannounced.set(slot, now)
      }
    },
    nextAt(endedAt, now) {
      const timedAt = endedAt + Math.min(maxMs, Math.max(minMs, (endedAt - quickUntil) / 2))
      return Math.min(timedAt, Math.max(endedAt + minMs, overdueAt()), isWoken ? now + allowance.waitMs(now) : Infinity)
    },
  }
}
