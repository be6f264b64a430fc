import type { Lender } from '../../postgres/connection/pool.ts'
import type { RelaySignal } from '../../contract/signals.ts'
import { createRelay, Demand, type RateBudget, type Relay, type RelayParts } from '../index.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { type OutboxActivity, restartPauseMs } from './decide.ts'

export interface ServedOutboxOptions extends Pick<RelayParts, 'client' | 'names' | 'settings' | 'log' | 'limits'> {
  readonly name: string
  readonly pool: Lender
  readonly budget: RateBudget
  /** Called when the outbox can no longer be served, and when it can be again. */
  readonly onFault: (fault: { readonly cause: unknown } | undefined) => void
}

/** An outbox of the list, with a relay that runs only while it has something to do. */
export class ServedOutbox implements OutboxActivity {
  readonly name: string
  readonly names: Names
  readonly relay: Relay
  readonly #demand = new Demand()
  readonly #onFault: ServedOutboxOptions['onFault']
  phase: OutboxActivity['phase'] = 'asleep'
  hasWork = true
  activeAt = 0
  retryAt = 0
  /** Why it is not served, and since when. */
  fault: { readonly cause: unknown; readonly at: number } | undefined
  #failures = 0

  constructor({ name, pool, budget, onFault, ...parts }: ServedOutboxOptions) {
    this.name = name
    this.names = parts.names
    this.#onFault = onFault
    const listed = { name, budget, pool, demand: this.#demand }
    this.relay = createRelay({ ...parts, listed, observe: (signal) => this.#observe(signal) })
  }

  get isSparse(): boolean {
    return this.#demand.isSparse
  }

  /** Another process committed an event. */
  wake(): void {
    this.hasWork = true
  }

  /** The result of a search that included this outbox. */
  searched(found: boolean): void {
    // A wake-up may have arrived during the search.
    this.hasWork = found || (this.phase === 'asleep' && this.hasWork)
    if (found && this.isSparse) this.relay.wake()
    if (this.phase === 'asleep' && this.#failures === 0) this.#report(undefined)
  }

  /** The database could not be searched, or a table of this outbox stays locked. */
  unreachable(cause: unknown): void {
    if (this.phase === 'asleep') this.#report({ cause })
  }

  /** Starts its relay, and never rejects. A relay that can't start is started again later. */
  async start(): Promise<void> {
    this.phase = 'starting'
    this.#demand.begin()
    try {
      await this.relay.start()
      this.#failures = this.retryAt = 0
      this.activeAt = performance.now()
      this.phase = 'awake'
      this.#report(undefined)
    } catch (cause) {
      this.retryAt = performance.now() + restartPauseMs(this.#failures++)
      this.phase = 'asleep'
      this.#report({ cause })
    }
  }

  async stop(graceMs?: number): Promise<void> {
    this.phase = 'stopping'
    await this.relay.stop(graceMs === undefined ? {} : { graceMs })
    this.phase = 'asleep'
  }

  #report(next: { readonly cause: unknown } | undefined): void {
    const was = this.fault
    this.fault = next === undefined ? undefined : { cause: next.cause, at: was?.at ?? performance.now() }
    if ((was === undefined) !== (next === undefined)) this.#onFault(next)
  }

  #observe(signal: RelaySignal): void {
    if (signal.kind === 'database') {
      const { ok, cause } = this.relay.health().database
      this.#report(ok ? undefined : { cause })
    } else if (signal.kind === 'published' || (signal.kind === 'found' && signal.lanes > 0)) {
      this.activeAt = performance.now()
      this.hasWork = true
    }
  }
}
