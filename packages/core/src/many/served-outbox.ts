import type { Lender } from '../connection/pool.ts'
import type { RelaySignal } from '../contract/signals.ts'
import type { SqlConnector } from '../contract/sql-client.ts'
import type { RelaySettings } from '../options.ts'
import { createRelay, type Log, type RateBudget, type RelayHealth } from '../relay/index.ts'
import type { Names } from '../storage/names.ts'
import { type OutboxActivity, restartPauseMs } from './decide.ts'

/** An outbox of the list, with a relay that runs only while it has something to do. */
export interface ServedOutbox extends OutboxActivity {
  readonly name: string
  readonly names: Names
  /** Why it is not served, and since when. */
  readonly fault: { readonly cause: unknown; readonly at: number } | undefined
  health(): RelayHealth
  /** Another process committed an event. */
  wake(): void
  /** The result of a search that included this outbox. */
  searched(hasWork: boolean): void
  /** The database could not be searched, or a table of this outbox stays locked. */
  unreachable(cause: unknown): void
  /** Starts its relay, and never rejects. A relay that can't start is started again later. */
  start(): Promise<void>
  stop(graceMs?: number): Promise<void>
}

export interface ServedOutboxOptions {
  readonly name: string
  readonly names: Names
  readonly client: SqlConnector
  readonly pool: Lender
  readonly settings: RelaySettings
  readonly budget: RateBudget
  readonly log: Log
  /** Called when the outbox can no longer be served, and when it can be again. */
  readonly onFault: (fault: { readonly cause: unknown } | undefined) => void
}

export function createServedOutbox(options: ServedOutboxOptions): ServedOutbox {
  const { name, names, client, pool, settings, budget, log, onFault } = options
  const relay = createRelay({
    client,
    names,
    settings,
    log,
    onRunning: () => undefined,
    observe,
    listed: { name, budget, pool },
  })
  let phase: OutboxActivity['phase'] = 'asleep'
  let hasWork = true
  let activeAt = 0
  let retryAt = 0
  let failures = 0
  let fault: ServedOutbox['fault']

  function report(next: { readonly cause: unknown } | undefined): void {
    const was = fault
    fault = next === undefined ? undefined : { cause: next.cause, at: was?.at ?? performance.now() }
    if ((was === undefined) !== (next === undefined)) onFault(next)
  }

  function observe(signal: RelaySignal): void {
    if (signal.kind === 'database') {
      const { ok, cause } = relay.health().database
      report(ok ? undefined : { cause })
    } else if (signal.kind === 'published' || (signal.kind === 'found' && signal.lanes > 0)) {
      activeAt = performance.now()
      hasWork = true
    }
  }

  return {
    name,
    names,
    get phase() {
      return phase
    },
    get hasWork() {
      return hasWork
    },
    get activeAt() {
      return activeAt
    },
    get retryAt() {
      return retryAt
    },
    get fault() {
      return fault
    },
    health: () => relay.health(),
    wake() {
      hasWork = true
    },
    searched(found) {
      // A wake-up may have arrived during the search.
      hasWork = found || (phase === 'asleep' && hasWork)
      if (phase === 'asleep' && failures === 0) report(undefined)
    },
    unreachable(cause) {
      if (phase === 'asleep') report({ cause })
    },
    async start() {
      phase = 'starting'
      try {
        await relay.start()
        failures = 0
        retryAt = 0
        activeAt = performance.now()
        phase = 'awake'
        report(undefined)
      } catch (cause) {
        retryAt = performance.now() + restartPauseMs(failures)
        failures += 1
        phase = 'asleep'
        report({ cause })
      }
    },
    async stop(graceMs) {
      phase = 'stopping'
      await relay.stop(graceMs === undefined ? {} : { graceMs })
      phase = 'asleep'
    },
  }
}
