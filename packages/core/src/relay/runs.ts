import type { RelaySignal } from '../contract/signals.ts'
import type { EventRow } from '../storage/relay/event-row.ts'
import type { Breakers } from './schedule/breaker.ts'
import type { InFlight, Batch } from './schedule/in-flight.ts'
import type { IsolatedRuns } from './lease/isolated-runs.ts'
import type { KeyReader } from './read/key-reader.ts'
import type { Key } from './schedule/key.ts'
import type { Keys } from './schedule/keys.ts'
import type { Outcome } from './publish/outcome.ts'
import type { Outcomes } from './outcomes.ts'
import { publishRows, type RunContext } from './publish/sender.ts'
import type { RateLimits } from './schedule/rate-limits.ts'
import type { SlotTable } from './lease/slot-table.ts'

export interface RunsOptions {
  readonly keys: Keys
  readonly slots: SlotTable
  readonly inFlight: InFlight
  readonly breakers: Breakers
  readonly rates: Pick<RateLimits, 'has'>
  /** The name of the line in which an event waits. */
  readonly lineOf: (row: EventRow) => string
  readonly outcomes: Outcomes
  readonly isolated: IsolatedRuns
  readonly confirm: KeyReader['confirm']
  readonly context: RunContext
  /** An event is stored as published before the next one of its key is published. */
  readonly oneByOne: boolean
  /** False while nothing may be published: no connection, no lease, or the relay is stopping. */
  readonly mayPublish: () => boolean
  readonly emit: (signal: RelaySignal) => void
}

/** Hands the first events of keys to the publisher. */
export interface Runs {
  /** How many batches are being published. */
  readonly running: number
  start(key: Key, destination: string): void
  /** Resolves when nothing is being published. */
  quiet(): Promise<void>
}

export function createRuns(options: RunsOptions): Runs {
  const { keys, slots, inFlight, breakers, rates, outcomes, isolated, context, oneByOne, mayPublish, emit } = options
  const quietWaiters = new Set<() => void>()
  let running = 0

  function publish(run: Batch): Promise<Outcome> {
    const { key, epoch, destination, rows } = run
    return publishRows(rows, context, {
      timedOut: key.unknown?.timedOut === true ? key.unknown.eventId : undefined,
      isCurrent: (next, since) => next.every(({ readAt }) => keys.isCurrent(readAt, since)),
      confirm: (next) => options.confirm(key, next),
      mayPublish: (to) =>
        mayPublish() &&
        slots.epoch(key.slot) === epoch &&
        // It differs only if it depends on a payload that was loaded since.
        (to === destination || (breakers.closed(to) && !rates.has(to))),
      onAcknowledged(to, events) {
        outcomes.acknowledged(to, events)
      },
      onProgress(acknowledged) {
        outcomes.progress(run, acknowledged)
      },
    })
  }

  async function complete(run: Batch): Promise<void> {
    const { key, epoch, rows } = run
    const [first] = rows
    let outcome: Outcome
    try {
      outcome =
        run.isIsolated && first !== undefined
          ? await isolated.publish(key.slot, epoch, first, () => publish(run))
          : await publish(run)
    } catch (cause) {
      // Should be unreachable, but a key must not hang because of a bug here.
      emit({ kind: 'fault', what: 'a run could not be completed', cause })
      outcome = { acknowledged: run.written }
    }
    outcomes.end(run, outcome)
    running -= 1
    if (running > 0) return
    for (const resolve of quietWaiters) resolve()
    quietWaiters.clear()
  }

  return {
    get running() {
      return running
    },
    start(key, destination) {
      const { epoch = '', slot } = key
      const isIsolated = slots.isolated(slot)
      const fitting = inFlight.fitting(key, destination)
      const end = fitting.findIndex(
        (row, index) => index > 0 && (isIsolated || oneByOne || options.lineOf(row) !== key.line),
      )
      const rows = end < 0 ? fitting : fitting.slice(0, end)
      const run: Batch = { key, epoch, destination, rows, isIsolated, written: 0, unsaved: 0, hasEnded: false }
      keys.started(key, rows.length)
      inFlight.add(run)
      running += 1
      void complete(run)
    },
    quiet: () =>
      running === 0
        ? Promise.resolve()
        : new Promise((resolve) => {
            quietWaiters.add(resolve)
          }),
  }
}
