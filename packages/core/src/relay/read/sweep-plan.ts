import { slotCount } from '../../contract/lane.ts'
import type { Swept } from '../../storage/relay/sweep.ts'

/** Index entries that a sweep may pass in each interval, and more for each event that polls found: those leave dead ones. */
const freeEntries = 2000
const entriesOfAnEvent = 3

/** The longest wait after a costly sweep, in intervals. */
const mostIntervals = 60

/** With more dead entries before the next due time, polls do not look that far back. */
const mostDeadDue = 100
/** They still look back this long, in ms, because a transaction may commit after its event became due. */
const lateCommitMs = 2000
/** Without a sweep for this long, in ms, polls look for such events themselves again. */
const boundedMs = 120_000

/**
 * Keeps the cost of dead rows bounded, such as those that a backup or a long report pins. No I/O and no clock.
 *
 * A sweep counts the dead index entries that it passes. After many, the next one comes later and covers fewer slots, and polls
 * leave old due times to the sweeps.
 */
export class SweepPlan {
  readonly #intervalMs: number
  #at = 0
  #slots = slotCount
  #found = 0
  #due: { from: number; readonly until: number } | undefined

  constructor(intervalMs: number) {
    this.#intervalMs = intervalMs
  }

  /** How many slots the next sweep may cover. */
  get slots(): number {
    return this.#slots
  }

  isDue(now: number): boolean {
    return now >= this.#at
  }

  /** How far back a poll looks for due events. Undefined is without a limit. */
  dueWithinMs(now: number): number | undefined {
    return this.#due === undefined || now > this.#due.until ? undefined : now - this.#due.from
  }

  polled(events: number, nextDueMs: number | null, now: number): void {
    this.#found += events
    if (this.#due !== undefined) this.#due.from = dueFrom(nextDueMs, now)
  }

  /** The relay had no slots, or another server has answered. */
  skipped(now: number): void {
    this.#at = now + this.#intervalMs
  }

  swept({ passed, nextDueMs }: Pick<Swept, 'passed' | 'nextDueMs'>, slots: number, now: number): void {
    const allowed = freeEntries + entriesOfAnEvent * this.#found
    this.#found = 0
    this.#at = now + this.#intervalMs * Math.min(mostIntervals, Math.max(1, (passed.keys + passed.due) / allowed))
    this.#slots = Math.max(1, Math.min(slotCount, 2 * this.#slots, Math.floor((slots * allowed) / passed.keys)))
    this.#due = passed.due > mostDeadDue ? { from: dueFrom(nextDueMs, now), until: now + boundedMs } : undefined
  }
}

const dueFrom = (nextDueMs: number | null, now: number): number => now + Math.min(0, nextDueMs ?? 0) - lateCommitMs
