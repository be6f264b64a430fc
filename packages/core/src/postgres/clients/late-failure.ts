import { sqlState } from '../connection/sql-state.ts'
import { swallowedFailure } from './refusals.ts'

type OnReady = (message: { readonly status?: string }) => void

/** The protocol of a client of pg. */
interface Wire {
  on?(event: 'readyForQuery', listener: OnReady): void
  off?(event: 'readyForQuery', listener: OnReady): void
}

/**
 * Notices a statement that was not awaited, and fails between our check and the COMMIT of a library. The server answers that COMMIT
 * with ROLLBACK, and the library reports success.
 */
export class LateFailure {
  #isWatching = false
  #found: { readonly cause?: unknown } | undefined
  #wire: Wire | undefined
  #status: string | undefined

  /** With a client of pg, it reads the state of the transaction after each statement. Otherwise it needs `onError`. */
  watch(client: unknown): void {
    this.#isWatching = true
    this.#wire = (client as { readonly connection?: Wire } | undefined)?.connection
    this.#wire?.on?.('readyForQuery', this.#onReady)
  }

  readonly #onReady: OnReady = ({ status }) => {
    if (status === 'I' && this.#status === 'E') this.#found ??= {}
    if (status === 'I') this.stop()
    this.#status = status
  }

  readonly onError = (cause: unknown): void => {
    if (this.#isWatching && sqlState(cause) !== undefined) this.#found ??= { cause }
  }

  stop(): void {
    this.#wire?.off?.('readyForQuery', this.#onReady)
  }

  /** @throws OutboxError NOT_IN_TRANSACTION */
  refuse(): void {
    if (this.#found !== undefined) throw swallowedFailure(this.#found.cause)
  }
}
