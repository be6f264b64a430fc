import { OutboxError } from '../../contract/errors.ts'
import type { RowSet, SqlSession, Statement } from '../../contract/sql-client.ts'
import { type Borrower, type Lender, sharedPool } from './pool.ts'
import type { Lent, TransactionSession } from './pooled-connection.ts'

/** One use of a pool. Its statements and transactions run one at a time, in the order of their calls. */
export class Session implements SqlSession {
  readonly #pool: Lender
  readonly #borrower: Borrower
  readonly #closed = new AbortController()
  #last: Promise<unknown> = Promise.resolve()
  /** Is called after each statement or transaction that has succeeded. */
  onSuccess: (() => void) | undefined
  /** Is called with the time that the database took for each single statement that has succeeded, in ms. */
  onAnswer: ((tookMs: number) => void) | undefined
  /** When the single statement in flight was sent. */
  sentAt: number | undefined

  constructor(options: Omit<Borrower, 'closed'>, pool: Lender = sharedPool(options.client)) {
    this.#pool = pool
    this.#borrower = { ...options, closed: this.#closed.signal }
  }

  run(statement: Statement): Promise<RowSet> {
    return this.#inTurn((connection) => this.#timed(connection, statement), statement)
  }

  /**
   * Runs a statement that notes the backend which runs it. Only a session that learns when its backend ends gets the id.
   */
  runInProcess(toStatement: (processId: number | undefined) => Statement): Promise<RowSet> {
    if (this.#borrower.lease?.onEnd === undefined) return this.run(toStatement(undefined))
    return this.#inTurn((connection) => this.#timed(connection, toStatement(connection.processId)))
  }

  /** `work` runs again if its transaction was rolled back for a reason that passes. */
  transaction<T>(work: (session: TransactionSession) => Promise<T>): Promise<T> {
    return this.#inTurn((connection) => connection.transaction(work))
  }

  /** Connects and listens before a statement needs it. */
  connect(): Promise<void> {
    return this.#inTurn(() => Promise.resolve())
  }

  /** A statement or a login in flight rejects immediately, as do later ones. */
  close(): Promise<void> {
    this.#closed.abort(new OutboxError('RELAY_STATE', 'This session is closed.'))
    return this.#pool.leave(this.#borrower)
  }

  async #timed(connection: Lent, statement: Statement): Promise<RowSet> {
    const sentAt = (this.sentAt = performance.now())
    try {
      const answer = await connection.run(statement)
      this.onAnswer?.(performance.now() - sentAt)
      return answer
    } finally {
      this.sentAt = undefined
    }
  }

  #inTurn<T>(work: (connection: Lent) => Promise<T>, statement?: Statement): Promise<T> {
    const answer = this.#last.then(() => this.#pool.lend(this.#borrower, work, statement))
    this.#last = answer.then(this.onSuccess, () => undefined)
    return answer
  }
}
