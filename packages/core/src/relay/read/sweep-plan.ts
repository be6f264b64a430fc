import { slotCount } from '../../contract/lane.ts'
import type { Swept } from '../../storage/relay/read-keys.ts'
import type { Limits } from '../limits.ts'

/** Index entries that a sweep may pass in each interval, and more for each event that polls found: those leave dead ones. */
const freeEntries = 2000
const entriesOfAnEvent = 3

/** The longest wait after a costly sweep, in intervals. */
const mostIntervals = 60

/** Next to many dead entries, polls still look back this long, in ms: a transaction may commit after its event became due. */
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
  readonly #limits: Pick<Limits, 'deadDue' | 'onReached'>
  #at = 0
  #slots = slotCount
  #found = 0
  #due: { from: number; readonly until: number } | undefined

  constructor(intervalMs: number, limits: Pick<Limits, 'deadDue' | 'onReached'>) {
    this.#limits = limits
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

  /** Times count from the sending of a statement, because events may become due while its answer is on the way. */
  polled(events: number, nextDueMs: number | null, sentAt: number): void {
    this.#found += events
    if (this.#due !== undefined) this.#due.from = dueFrom(nextDueMs, sentAt)
  }

  /** The relay had no slots, or another server has answered. */
  skipped(now: number): void {
    this.#at = now + this.#intervalMs
  }

  swept({ passed, nextDueMs }: Pick<Swept, 'passed' | 'nextDueMs'>, slots: number, sentAt: number, now: number): void {
    const allowed = freeEntries + entriesOfAnEvent * this.#found
    this.#found = 0
    this.#at = now + this.#intervalMs * Math.min(mostIntervals, Math.max(1, (passed.keys + passed.due) / allowed))
    this.#slots = Math.max(1, Math.min(slotCount, 2 * this.#slots, Math.floor((slots * allowed) / passed.keys)))
    this.#due =
      passed.due > this.#limits.deadDue ? { from: dueFrom(nextDueMs, sentAt), until: now + boundedMs } : undefined
    if (this.#due !== undefined) this.#limits.onReached?.('deadDue')
  }
}

const dueFrom = (nextDueMs: number | null, now: number): number => now + Math.min(0, nextDueMs ?? 0) - lateCommitMs
