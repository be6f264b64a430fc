import { sqlState } from '../connection/sql-state.ts'
import { swallowedFailure, undoneAfterWork } from './refusals.ts'

type OnAnswer = (message: { readonly status?: string; readonly text?: string }) => void

/** The protocol of a client of pg. */
interface Wire {
  on?(event: 'readyForQuery' | 'commandComplete', listener: OnAnswer): void
  off?(event: 'readyForQuery' | 'commandComplete', listener: OnAnswer): void
}

/**
 * Notices a statement that was not awaited, and fails between our check and the COMMIT of a library. The server answers that COMMIT
 * with ROLLBACK, and the library reports success. With pg, it also notices a wrapper of the library that rolls the work back.
 */
export class LateFailure {
  #isWatching = false
  #found: { readonly cause?: unknown } | undefined
  #wire: Wire | undefined
  #status: string | undefined
  readonly #commands: string[] = []

  /** With a client of pg, it reads the state of the transaction after each statement. Otherwise it needs `onError`. */
  watch(client: unknown): void {
    this.#isWatching = true
    this.#wire = (client as { readonly connection?: Wire } | undefined)?.connection
    this.#wire?.on?.('readyForQuery', this.#onReady)
    this.#wire?.on?.('commandComplete', this.#onCommand)
  }

  readonly #onReady: OnAnswer = ({ status }) => {
    if (status === 'I' && this.#status === 'E') this.#found ??= {}
    if (status === 'I') this.stop()
    this.#status = status
  }

  readonly #onCommand: OnAnswer = ({ text = '' }) => void this.#commands.push(text)

  readonly onError = (cause: unknown): void => {
    if (this.#isWatching && sqlState(cause) !== undefined) this.#found ??= { cause }
  }

  stop(): void {
    this.#wire?.off?.('readyForQuery', this.#onReady)
    this.#wire?.off?.('commandComplete', this.#onCommand)
  }

  /** @throws OutboxError NOT_IN_TRANSACTION */
  refuse(): void {
    if (this.#found !== undefined) throw swallowedFailure(this.#found.cause)
    refuseUndone(this.#commands)
  }
}

/**
 * Gets the statements that followed the work, or the server's answers to them. A rollback that comes before any new savepoint can only
 * go back to a time before the work.
 */
export function refuseUndone(commands: readonly string[]): void {
  const first = commands.find((text) => /^(savepoint|rollback)/i.test(text))
  if (first !== undefined && /^rollback/i.test(first)) throw undoneAfterWork()
}
