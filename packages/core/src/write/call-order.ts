import { OutboxError } from '../contract/errors.ts'
import type { SqlSession } from '../contract/sql-client.ts'
import { noop } from '../kit/waits.ts'
import { type ReusedSession, transactionOf } from '../postgres/connection/open-transactions.ts'

/**
 * The calls of each transaction that have not sent all their events yet, in the order in which they were made. The key stands for one
 * transaction and not for its connection, so a check that hangs cannot delay a later transaction.
 */
const lines = new WeakMap<object, Set<CallTurn>>()

/**
 * The place of one call of `enqueue` among the calls of its transaction. Rows get their ids when they are inserted, so a call whose
 * check is quick would otherwise overtake an earlier call.
 *
 * A call waits only until the earlier calls have sent their statements, and not for their answers. So calls that have nothing to check
 * still reach the server before the application's next statement.
 */
export class CallTurn {
  readonly #session: ReusedSession | undefined
  readonly #transaction: object | undefined
  readonly #line: Set<CallTurn>
  #resume: () => void = noop

  constructor(tx: unknown, session: ReusedSession | Promise<SqlSession>) {
    this.#session = session instanceof Promise ? undefined : session
    this.#transaction = this.#session?.currentTransaction?.()
    const key = this.#transaction ?? transactionOf(tx)
    this.#line = (lines.get(key) ?? new Set()).add(this)
    lines.set(key, this.#line)
  }

  get isFirst(): boolean {
    return this.#first === this
  }

  /** False if the library shows that the transaction of this call has ended. */
  get isCurrent(): boolean {
    return this.#session?.currentTransaction?.() === this.#transaction
  }

  /** Resolves when a call that is not the first has become the first. */
  earlierCalls(): Promise<void> {
    return new Promise((resolve) => (this.#resume = resolve))
  }

  /**
   * While the call waited, the application may have begun another transaction on the same client, which must not get these events.
   *
   * @throws OutboxError NOT_IN_TRANSACTION
   */
  requireSameTransaction(): void {
    if (this.isCurrent) return
    throw new OutboxError(
      'NOT_IN_TRANSACTION',
      'The transaction ended while its events were being checked, so nothing was enqueued. Await enqueue before you commit or roll back.',
    )
  }

  /** The call has sent its last insert, or was refused. A second call of this method does nothing. */
  end(): void {
    const next = this.#line.delete(this) ? this.#first : undefined
    if (next !== undefined) next.#resume()
  }

  get #first(): CallTurn | undefined {
    return this.#line.values().next().value
  }
}
