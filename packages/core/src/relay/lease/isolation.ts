import { OutboxError } from '../../contract/errors.ts'
import type { RelaySignal } from '../../contract/signals.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import { afterThisTurn, createTurns, within } from '../../kit/waits.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { EventRow } from '../read/event-row.sql.ts'
import { readSuspected, type SuspectEntry, suspectStatement } from './slots.sql.ts'
import type { Outcome } from '../publish/outcome.ts'
import type { SlotTable } from './slot-table.ts'

/** An event that was in flight in this many crashes is their cause. */
const crashesUntilFailed = 3

/** How long all other events of the isolated slots wait for a suspected one at most, in ms. It may have been deleted. */
const preferenceMs = 1000

/** How long a key waits when its event could not be stored as the suspect, in ms. */
const retryMs = 1000

/** How long a call, and then the question about its destination, may take until the suspect is withdrawn, in ms. */
const quickMs = 250

/** What the stage `publish` does for a suspect. */
interface SuspectCalls {
  publish(): Promise<Outcome>
  destinationAnswers(): Promise<boolean>
}

interface Trial {
  readonly eventId: string
  readonly alone: boolean
  cameThrough: boolean
}

/**
 * Finds the event that crashes the process that publishes it. No I/O and no clock.
 *
 * A slot whose owners crashed twice in a row is isolated: it publishes one event at a time, and stores it as the
 * suspect before. Isolated slots publish in parallel, so a crash leaves a suspect in each of them. The suspect of a
 * crash is then published before the other events of the isolated slots, and without any of them in flight. So the next
 * attempt clears an innocent event, and only the cause is there three times. A slot that was owned for a whole lease
 * without a crash is no longer isolated.
 */
export class Isolation {
  readonly #slots: SlotTable
  readonly #trials = new Map<number, Trial>()
  #preferred: { readonly slot: number; readonly until: number } | undefined

  constructor(slots: SlotTable) {
    this.#slots = slots
  }

  /** Whether this event of an isolated slot may be published now. */
  mayStart(slot: number, eventId: string, now: number): boolean {
    const alone = this.#slots.suspicion(slot, eventId) > 0
    const isBlocked = [...this.#trials.values()].some((other) => alone || other.alone)
    if (alone && isBlocked) this.#preferred ??= { slot, until: now + preferenceMs }
    const preferred = this.#preferred
    const isPreferring = preferred !== undefined && now < preferred.until && this.#slots.isolated(preferred.slot)
    return !isBlocked && !this.#trials.has(slot) && (alone || !isPreferring)
  }

  start(slot: number, eventId: string): void {
    this.#preferred = undefined
    this.#trials.set(slot, { eventId, alone: this.#slots.suspicion(slot, eventId) > 0, cameThrough: false })
  }

  /** The event has an outcome, and the process is alive. */
  cameThrough(slot: number): void {
    const trial = this.#trials.get(slot)
    if (trial !== undefined) trial.cameThrough = true
  }

  /** Ends the turn of a slot. Returns the event that did not crash the process. */
  end(slot: number): string | undefined {
    const trial = this.#trials.get(slot)
    this.#trials.delete(slot)
    return trial?.cameThrough === true ? trial.eventId : undefined
  }

  /** Until when all others wait for a suspected event. Infinity when none waits. */
  waitsUntil(now: number): number {
    const until = this.#preferred?.until ?? now
    return until > now ? until : Infinity
  }
}

export interface SuspectsOptions {
  readonly names: Names
  readonly group: string
  readonly lease: SqlSession & { readonly relay: string }
  readonly slots: SlotTable
  readonly isolation: Isolation
  readonly emit: (signal: RelaySignal) => void
}

/** Stores which event each isolated slot is publishing. */
export class Suspects {
  readonly #options: SuspectsOptions
  readonly #inTurn = createTurns()
  /** Entries share a statement until the previous statement has ended, because many slots may be isolated at the same time. */
  #next: { readonly entries: Map<number, SuspectEntry>; readonly owned: Promise<ReadonlySet<number>> } | undefined

  constructor(options: SuspectsOptions) {
    this.#options = options
  }

  /** Publishes an event after storing it as the suspect. The suspect of too many crashes fails without a call. */
  async publish(slot: number, epoch: string, row: EventRow, calls: SuspectCalls): Promise<Outcome> {
    const { slots, isolation, emit } = this.#options
    const crashes = slots.suspicion(slot, row.eventId)
    if (crashes >= crashesUntilFailed)
      return { acknowledged: 0, failure: { kind: 'permanent', cause: crashed(row, crashes) } }
    const entry = { slot, epoch, suspect: row.eventId }
    try {
      if (!(await this.#write(entry))) return { acknowledged: 0, pauseMs: retryMs }
    } catch (cause) {
      emit({ kind: 'database', use: 'ownership', ok: false, cause })
      return { acknowledged: 0, pauseMs: retryMs }
    }
    const call = calls.publish()
    this.#withdrawInOutage(entry, call, calls).catch(() => undefined)
    const outcome = await call
    isolation.cameThrough(slot)
    return outcome
  }

  /** The outcome is stored, so the event is no longer a suspect. If that cannot be stored, it is checked once more. */
  clear(slot: number, epoch: string): void {
    const eventId = this.#options.isolation.end(slot)
    if (eventId === undefined) return
    this.#options.slots.acquit(slot, eventId)
    this.#write({ slot, epoch, cleared: eventId }).catch(() => undefined)
  }

  /** A process that is killed while its broker hangs has not died of its event. */
  async #withdrawInOutage(entry: SuspectEntry, call: Promise<Outcome>, calls: SuspectCalls): Promise<void> {
    const isPending = async (): Promise<boolean> => (await Promise.race([call, Promise.resolve()])) === undefined
    if (await within(call, quickMs)) return
    const answers = calls.destinationAnswers()
    if ((await within(answers, quickMs))?.value === true || !(await isPending())) return
    await this.#write({ slot: entry.slot, epoch: entry.epoch })
    if ((await answers) && (await isPending())) await this.#write(entry)
  }

  /** Resolves with whether the slot is still owned. The entry is committed then. */
  async #write(entry: SuspectEntry): Promise<boolean> {
    const { entries, owned } = (this.#next ??= { entries: new Map<number, SuspectEntry>(), owned: this.#flush() })
    // The cleared event and the next one of the same slot are one entry: a row is updated once.
    const { cleared } = entries.get(entry.slot) ?? {}
    entries.set(entry.slot, cleared === undefined ? entry : { cleared, ...entry })
    return (await owned).has(entry.slot)
  }

  #flush(): Promise<ReadonlySet<number>> {
    const { names, group, lease } = this.#options
    return this.#inTurn(async () => {
      await afterThisTurn()
      const entries = [...(this.#next?.entries.values() ?? [])]
      this.#next = undefined
      return readSuspected((await lease.run(suspectStatement(names)(group, lease.relay, entries))).rows)
    })
  }
}

function crashed({ id, eventId, topic }: EventRow, crashes: number): OutboxError {
  return new OutboxError(
    'EVENT_CRASHED',
    `crashed: event ${eventId} (id ${id}, topic ${topic}) was in flight in ${String(crashes)} crashes of a relay process, so it is not retried. Find out why those processes ended, then requeue or discard the event.`,
  )
}
