import { slotCount } from '../../postgres/schema/lane.ts'
import type { Swept } from './read-keys.sql.ts'
import type { Limits } from '../limits.ts'

/** Index entries that a sweep may pass in each interval, and more for each event that polls found: those leave dead ones. */
const freeEntries = 2000
const entriesOfAnEvent = 3

/** Polls wait for a sweep, so it should pass no more entries than this, however many events they found. */
const mostEntries = 20_000

/** The longest wait after a costly sweep, and after a costly look back, in intervals. */
const mostIntervals = { sweep: 60, look: 300 }

/** Next to many dead entries, polls still look back this long, in ms: a transaction may commit after its event became due. */
export const lateCommitMs = 2000

/**
 * Keeps the cost of dead rows bounded, such as those that a backup or a long report pins. No I/O and no clock.
 *
 * A sweep counts the dead index entries that it passes. After many keys, the next one comes later and covers fewer slots.
 * The first sweep covers one slot, because nothing has been counted yet.
 * After many due times, and at the start, polls and sweeps leave old due times to a look back that runs on another session.
 */
export class SweepPlan {
  readonly #intervalMs: number
  readonly #limits: Pick<Limits, 'deadDue' | 'onReached'>
  #at = 0
  #slots = 1
  #found = 0
  #allowed = freeEntries
  #due: { from: number; readonly lookAt: number } | undefined = { from: Infinity, lookAt: 0 }

  constructor(intervalMs: number, limits: Pick<Limits, 'deadDue' | 'onReached'>) {
    this.#limits = limits
    this.#intervalMs = intervalMs
  }

  /** How many slots the next sweep may cover. They are few after a backlog, because each of its events may have left a dead entry. */
  get slots(): number {
    return Math.min(this.#slots, Math.ceil((slotCount * mostEntries) / this.#found))
  }

  isDue(now: number): boolean {
    return now >= this.#at
  }

  looksBack(now: number): boolean {
    return now >= (this.#due?.lookAt ?? Infinity)
  }

  /** How far back a poll or a sweep looks for due events. Undefined is without a limit. */
  dueWithinMs(now: number): number | undefined {
    return this.#due && Math.max(lateCommitMs, now - this.#due.from)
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

  swept(swept: Pick<Swept, 'passed' | 'nextDueMs'>, slots: number, sentAt: number, now: number): void {
    this.#allowed = freeEntries + entriesOfAnEvent * this.#found
    this.#found = 0
    this.#at = now + this.#waitAfter(swept.passed.keys, mostIntervals.sweep)
    const affordable = Math.floor((slots * Math.min(this.#allowed, mostEntries)) / swept.passed.keys)
    this.#slots = Math.max(1, Math.min(slotCount, 2 * Math.max(this.#slots, slots), affordable))
    if (this.#due === undefined) this.lookedBack(swept, sentAt, now)
  }

  /** Polls look back without a limit again. */
  forgetDueTimes(): void {
    this.#due = undefined
  }

  /** Without an answer, polls look back themselves: they must miss no event, and they report what fails. */
  lookedBack(swept: Pick<Swept, 'passed' | 'nextDueMs'> | undefined, sentAt: number, now: number): void {
    this.forgetDueTimes()
    if (swept === undefined || swept.passed.due <= this.#limits.deadDue) return
    const lookAt = now + this.#waitAfter(swept.passed.due, mostIntervals.look)
    this.#due = { from: dueFrom(swept.nextDueMs, sentAt), lookAt }
    this.#limits.onReached?.('deadDue')
  }

  #waitAfter(entries: number, most: number): number {
    return this.#intervalMs * Math.min(most, Math.max(1, entries / this.#allowed))
  }
}

const dueFrom = (nextDueMs: number | null, now: number): number => now + Math.min(0, nextDueMs ?? 0) - lateCommitMs
