import type { Publisher } from '../contract/publisher.ts'
import type { RelaySignal } from '../contract/signals.ts'
import type { EventRow } from '../storage/relay/event-row.ts'
import type { SettleEntry } from '../storage/relay/settle.ts'
import { type Breakers, wholePublisher } from './schedule/breaker.ts'
import type { InFlight, Batch } from './schedule/in-flight.ts'
import type { Keys, Stop } from './schedule/keys.ts'
import type { Outcome } from './publish/outcome.ts'
import type { ReadyKeys } from './schedule/ready-keys.ts'
import { toSignalEvent } from './publish/relay-event.ts'
import {
  acknowledgedEntries,
  decideBatch,
  type Decision,
  type FailurePolicy,
  insteadOf,
  type Judgement,
  oneMoreTry,
  withStack,
} from './settle/decide-outcome.ts'
import type { Settler } from './settle/settler.ts'
import type { SlotTable } from './lease/slot-table.ts'

export interface OutcomesOptions {
  readonly publisher: Publisher
  readonly keys: Keys
  readonly ready: ReadyKeys
  readonly inFlight: InFlight
  readonly slots: SlotTable
  readonly breakers: Breakers
  readonly settler: Settler
  readonly policy: FailurePolicy
  readonly random: () => number
  readonly lineTo: (destination: string, topic: string) => string
  readonly emit: (signal: RelaySignal) => void
  readonly onFailed: (signal: Extract<RelaySignal, { kind: 'failed' }>) => void
  /** Keys may have started, so there may be room in memory again. */
  readonly onStarted: () => void
  readonly onAcknowledged: () => void
  /** A batch ended with a failure, so a key or a destination may have a new time to wait for. */
  readonly onFailure: () => void
  /** Only in an inbox: the events that were stored as skipped, and the number of skips that the table refused. */
  readonly onSkips: ((skipped: readonly EventRow[], refused: number) => void) | undefined
  /** All outcomes of a batch are stored. */
  readonly onSaved: (run: Batch) => void
}

/** Applies the outcomes of batches to their destination, the table and the key. */
export interface Outcomes {
  /** The first events of a batch are acknowledged, and it continues. */
  progress(run: Batch, acknowledged: number): void
  end(run: Batch, outcome: Outcome): void
  /** A destination acknowledged events. */
  acknowledged(destination: string, events: number): void
}

export function createOutcomes(options: OutcomesOptions): Outcomes {
  const { publisher, keys, ready, inFlight, slots, breakers, settler, policy, random, emit } = options
  const acknowledgedBy = new Map<string, number>()
  const longestPauseMs = longestUncountedPauseMs(publisher, policy)
  let isStarting = false

  /** Room may be freed many times in one turn of the event loop. */
  function startSoon(): void {
    if (isStarting) return
    isStarting = true
    setImmediate(() => {
      isStarting = false
      ready.start(performance.now())
      options.onStarted()
    })
  }

  function leaveFlight(run: Batch, rows: readonly EventRow[]): void {
    inFlight.free(run, rows)
    keys.stored(run.key, rows)
    startSoon()
  }

  function save(
    run: Batch,
    rows: readonly EventRow[],
    entries: readonly SettleEntry[],
    ended?: Decision['ended'],
  ): void {
    const { key } = run
    const refused: Decision['ended'][] = []
    run.unsaved += 1
    if (run.isIsolated) settler.hurry()
    settler.push({
      slot: key.slot,
      epoch: run.epoch,
      entries,
      stored: new Set(),
      refused(entry, cause) {
        const row = rows.find(({ id }) => id === entry.id)
        const instead = insteadOf(entry, cause, policy.exhausted)
        if (row === undefined) return instead
        if (instead === undefined) keys.tried(key, oneMoreTry(row, cause, judgementOf(run)))
        else if (entry.failure?.end === undefined && instead.failure?.end !== undefined) refused.push({ row, cause })
        return instead
      },
      done({ owned, stored }) {
        if (!owned && slots.epoch(key.slot) === run.epoch) slots.lose(key.slot)
        run.unsaved -= 1
        // The event was changed, or its slot moved: the table shows what is next.
        const last = entries.at(-1)
        const isChanged = refused.length > 0 || (last?.failure !== undefined && !stored.has(last.id))
        if (isSkipRefused(rows, entries, stored) || isChanged) keys.readAgain(key)
        leaveFlight(run, rows)
        for (const each of [ended, ...refused]) reportEnd(each, stored)
        finish(run)
      },
    })
  }

  /** A refused skip stays pending, so the next event of its key must not start from memory. */
  function isSkipRefused(
    rows: readonly EventRow[],
    entries: readonly SettleEntry[],
    stored: ReadonlySet<string>,
  ): boolean {
    if (options.onSkips === undefined) return false
    const skips = rows.filter((_, index) => entries[index]?.failure === undefined)
    const skipped = skips.filter(({ id }) => stored.has(id))
    options.onSkips(skipped, skips.length - skipped.length)
    return skipped.length < skips.length
  }

  function settled(run: Batch, rows: readonly EventRow[]): void {
    leaveFlight(run, rows)
    finish(run)
    // eslint-disable-next-line @typescript-eslint/no-deprecated -- the old field stays
    emit({ kind: 'settled', published: rows.length, failedAttempts: 0, failed: 0, durationMs: 0, counted: 0 })
  }

  function judgementOf({ key, destination }: Batch): Judgement {
    return {
      policy,
      random,
      nowMs: performance.now(),
      before: key.unknown,
      acknowledgedNow: acknowledgedBy.get(destination) ?? 0,
      longestPauseMs,
    }
  }

  function finish(run: Batch): void {
    if (run.hasEnded && run.unsaved === 0) options.onSaved(run)
  }

  function reportEnd(ended: Decision['ended'], stored: ReadonlySet<string>): void {
    if (ended === undefined || !stored.has(ended.row.id)) return
    options.onFailed({
      kind: 'failed',
      event: { ...toSignalEvent(ended.row), attempts: ended.row.attempts + 1 },
      held: policy.exhausted === 'held',
      cause: ended.cause,
    })
  }

  /** Updates the breaker of the destination where a batch ended. */
  function judgeDestination(run: Batch, { failure, isUnsent, destination = run.destination }: Outcome): void {
    const now = performance.now()
    if (failure?.kind === 'unavailable') {
      const down = failure.destination === undefined ? wholePublisher : destination
      if (breakers.unavailable(down, now, failure.cause, failure))
        emit({ kind: 'breaker', destination: down, open: true, cause: failure.cause })
    } else if (isUnsent !== true && (failure?.kind === 'rejected' || failure?.kind === 'transient'))
      answered(destination)
    breakers.probeEnded(run.key.lane, now, isUnsent === true ? undefined : failure?.cause)
  }

  function answered(destination: string): void {
    for (const closed of breakers.answered(destination)) {
      emit({ kind: 'breaker', destination: closed, open: false, cause: undefined })
      startSoon()
    }
  }

  return {
    acknowledged(destination, events) {
      acknowledgedBy.set(destination, (acknowledgedBy.get(destination) ?? 0) + events)
      options.onAcknowledged()
      answered(destination)
    },
    progress(run, acknowledged) {
      const rows = run.rows.slice(run.written, acknowledged)
      inFlight.answered(run, rows)
      save(run, rows, acknowledgedEntries(run.rows, run.written, acknowledged))
      run.written = acknowledged
    },
    end(run, outcome) {
      const { key, rows, written } = run
      inFlight.answered(run, rows.slice(written))
      judgeDestination(run, outcome)
      const decision = decideBatch(rows, outcome, judgementOf(run), written)
      const stored = written + decision.entries.length
      run.hasEnded = true
      keys.tried(key, decision.unknown)
      // Events in memory need not wait until the outcomes are stored.
      keys.answered(key, stopOf(run, outcome, decision, options.lineTo))
      leaveFlight(run, rows.slice(stored))
      if (outcome.failure !== undefined) options.onFailure()
      if (decision.entries.length === 0) finish(run)
      else if (outcome.isSettled === true) settled(run, rows.slice(written, stored))
      else {
        const thrown = publisher.capabilities.runsHandlers === true ? outcome.failure?.cause : undefined
        save(run, rows.slice(written, stored), withStack(decision.entries, thrown), decision.ended)
      }
    },
  }
}

/** How a key waits behind the first event that was not acknowledged. */
function stopOf(
  run: Batch,
  outcome: Outcome,
  { entries, pauseMs }: Decision,
  lineTo: OutcomesOptions['lineTo'],
): Stop | undefined {
  const first = run.rows[outcome.acknowledged]
  if (first === undefined) return undefined
  const now = performance.now()
  const { destination = run.destination } = outcome
  const failure = entries.at(-1)?.failure
  if (pauseMs !== undefined)
    return { is: 'delayed', by: first.id, eventId: first.eventId, until: now + pauseMs, destination }
  if (outcome.failure?.kind === 'unavailable') return { is: 'waiting', destination: lineTo(destination, first.topic) }
  if (failure === undefined || failure.end === 'failed') return { is: 'to-read' }
  return { is: 'blocked', by: first.id, until: failure.end === 'held' ? Infinity : now + failure.retryInMs }
}

/**
 * An uncounted retry comes before the broker forgets the event id, with some margin. It may also be what ends an outage, so
 * it waits no longer than the publisher suggests for those.
 */
function longestUncountedPauseMs({ capabilities }: Publisher, { backoff }: FailurePolicy): number {
  const { by, windowMs } = capabilities.dedupe
  const capMs = Math.min(backoff.capMs, capabilities.defaults?.breakerMaxMs ?? Infinity)
  return by === 'broker' && windowMs > 0 ? Math.min(capMs, windowMs / 4) : capMs
}
