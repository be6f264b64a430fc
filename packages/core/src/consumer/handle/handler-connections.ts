import type { HandlerReservation } from '../../postgres/connection/pool-budget.ts'

export interface HandlerConnectionsOptions {
  /** The consumer's share of its pool, which changes when other relays and consumers start or stop. */
  readonly share: () => Pick<HandlerReservation, 'connections' | 'spare'>
  /** How many handler functions the consumer has. */
  readonly handlers: number
  /** Called when abandoned transactions leave no room for another. `until` aborts when there is room again. */
  readonly onStalled: (until: AbortSignal) => void
  /** Called when the connection of an abandoned transaction is back in the pool. */
  readonly onFreed: () => void
}

/**
 * Counts the connections that a consumer's handlers have, each until it is back in the pool. A transaction is:
 *
 * - running, while the relay waits for its outcome.
 * - abandoned, if it has timed out but still has its connection, for example because it waits for a lock on the inbox.
 */
export class HandlerConnections {
  readonly #options: HandlerConnectionsOptions
  #running = 0
  #abandoned = 0
  #stall: AbortController | undefined

  constructor(options: HandlerConnectionsOptions) {
    this.#options = options
  }

  /** How many transactions may usually run now. */
  get limit(): number {
    const left = this.#options.share().connections - this.#abandoned
    return left > 0 ? left : Math.min(1, this.ceiling)
  }

  /** While slow transactions use up the limit, each idle handler may run one more, but only if the pool can spare it. */
  get ceiling(): number {
    const { connections, spare } = this.#options.share()
    return Math.max(0, connections + Math.min(spare, this.#options.handlers) - this.#abandoned)
  }

  /** Whether the handlers are what waiting keys wait for, and not a rate limit. Even then some are between two transactions. */
  get areBusy(): boolean {
    return this.#running + this.#abandoned > this.#options.share().connections / 2
  }

  running<T>(outcome: Promise<T>): Promise<T> {
    this.#running += 1
    return outcome.finally(() => (this.#running -= 1))
  }

  abandon(ended: Promise<unknown>): void {
    this.#abandoned += 1
    if (this.ceiling === 0) this.#options.onStalled((this.#stall ??= new AbortController()).signal)
    void ended.finally(() => {
      this.#abandoned -= 1
      this.#stall?.abort()
      this.#stall = undefined
      this.#options.onFreed()
    })
  }
}
