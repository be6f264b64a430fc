import type { RowSet, SqlConnector, SqlSession, Statement } from '../../contract/sql-client.ts'
import { sqlFault } from './sql-state.ts'
import { applySettingsStatement, idleLimitMs, serverLimitsStatement, type ServerSettings } from './session.sql.ts'
import { listenStatement } from './wake.sql.ts'
import { type Connection, type ConnectionOptions, openConnection } from './connection.ts'
import { explainConnection } from './connection-errors.ts'
import { keepsSession } from './keeps-session.ts'
import { noteLogin } from './pool-report.ts'
import { requireWritable } from './require-writable.ts'
import { inTransaction } from './transaction.ts'

/** The statements of one transaction. */
export interface TransactionSession extends SqlSession {
  /** `moreMs` extends the deadline of a statement that is expected to wait on the server. */
  run(statement: Statement, options?: { readonly moreMs: number }): Promise<RowSet>
}

/** How long a borrower waits for each answer. */
export type Patience = Pick<ConnectionOptions, 'timeoutMs' | 'option'>

/** A connection while one borrower has it. */
export interface Lent extends SqlSession {
  readonly processId: number | undefined
  /** `work` may run twice. Only its second transaction then commits. */
  transaction<T>(work: (session: TransactionSession) => Promise<T>): Promise<T>
}

export interface PooledConnectionOptions {
  readonly client: SqlConnector
  /** No other client gets them. A direct connection ends with `close`, and behind a pooler they apply to each transaction. */
  readonly settings: ServerSettings | undefined
  readonly onNotification: (channel: string, payload?: string) => void
  /** Called once, whatever ended it. */
  readonly onEnd: () => void
}

/** When a connection asks again whether it keeps its session, if the application's pool was too busy to tell, in ms. */
const askAgainMs = 60_000

/** One connection of a `Pool`. It logs in when it is first lent, and closes itself after an error of the connection. */
export class PooledConnection implements Lent {
  /** Names of its prepared statements. */
  readonly prepared: Set<string> = new Set()
  usedAt = 0
  /** When one of its statements last succeeded. */
  answeredAt = 0
  readonly #options: PooledConnectionOptions
  readonly #ended = new AbortController()
  #connection: Connection | undefined
  #patience: Patience = { timeoutMs: 0 }
  /** Whether the server limits the waits of the current borrower too. */
  #limitsServer = false
  /** Set if a single statement needs a transaction too: the statements that begin each one. */
  #prelude: readonly Statement[] | undefined
  #prepares = true
  #keepsSession: boolean | undefined
  #askAt = 0

  constructor(options: PooledConnectionOptions) {
    this.#options = options
  }

  get processId(): number | undefined {
    return this.#connection?.processId
  }

  /** Prepares it for a borrower. */
  async ready(patience: Patience): Promise<void> {
    this.#patience = patience
    this.#limitsServer = false
    if (this.#connection !== undefined) return
    try {
      await this.#logIn()
    } catch (error) {
      await this.close()
      throw error
    }
  }

  /** Until the next borrower comes, each statement runs in a transaction in which the server gives up waiting for a lock. */
  limitServer(): void {
    this.#limitsServer = true
  }

  run(statement: Statement): Promise<RowSet> {
    if (this.#prelude !== undefined || this.#limitsServer) return this.transaction((session) => session.run(statement))
    return this.#orUnprepared(() => this.#send(statement))
  }

  transaction<T>(work: (session: TransactionSession) => Promise<T>): Promise<T> {
    const run: TransactionSession['run'] = (statement, options) => this.#send(statement, options?.moreMs)
    const session = { run, close: () => this.close() }
    const { timeoutMs } = this.#patience
    return this.#orUnprepared(() =>
      inTransaction(session, {}, async () => {
        for (const statement of this.#prelude ?? []) await session.run(statement)
        if (this.#limitsServer) await session.run(serverLimitsStatement(timeoutMs, timeoutMs / 2))
        return work(session)
      }),
    )
  }

  /** False if its client cannot receive notifications, or a pooler lends its server session to others. */
  async canListen(): Promise<boolean> {
    if (this.#connection?.onNotification === undefined) return false
    if (this.#keepsSession === undefined && performance.now() >= this.#askAt) {
      this.#keepsSession = await keepsSession(this.#options.client, { run: (statement) => this.#send(statement) })
      this.#askAt = performance.now() + askAgainMs
    }
    return this.#keepsSession === true
  }

  async listen(channel: string): Promise<void> {
    await this.#send(listenStatement(channel))
  }

  /** A statement or a login in flight rejects immediately, with this reason. */
  async close(reason?: unknown): Promise<void> {
    if (this.#ended.signal.aborted) return
    this.#ended.abort(explainConnection(reason ?? new Error('the connection ended'), { during: 'statement' }))
    this.#options.onEnd()
    await this.#connection?.close()
  }

  async #logIn(): Promise<void> {
    const { client, settings, onNotification } = this.#options
    const { signal } = this.#ended
    const { timeoutMs, option } = this.#patience
    const connection = await openConnection(client, { timeoutMs, option, signal })
    this.#connection = connection
    if (signal.aborted) await connection.close()
    // The application's pool counts a broken connection as used until it is closed.
    void connection.ended.then((reason) => this.close(reason))
    connection.onNotification?.(onNotification)
    const { strict, processId, role } = await requireWritable(connection)
    // A stricter default would refuse the statements of a relay with 40001, each an error in the server's log.
    if (strict) this.#prelude = []
    const isDirect = processId === connection.processId
    noteLogin(client, { role, isBehindPooler: !isDirect && connection.processId !== undefined })
    if (isDirect) this.#keepsSession = true
    if (settings === undefined && !strict) return
    // In a transaction, even a single statement keeps its locks until the client sends COMMIT.
    const all = { ...settings, idle_in_transaction_session_timeout: String(idleLimitMs(timeoutMs)) }
    // A `set_config` inside the statement would come too late: the server locks the tables and plans first.
    if (isDirect) await this.#send(applySettingsStatement(all, 'session'))
    else this.#prelude = [applySettingsStatement(all, 'transaction')]
  }

  /** A pooler may switch to a server session without our prepared statements. Later ones then have no names. */
  async #orUnprepared<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work()
    } catch (error) {
      if (sqlFault(error) !== 'unprepared') throw error
      this.#prepares = false
      return work()
    }
  }

  async #send(statement: Statement, moreMs = 0): Promise<RowSet> {
    const { timeoutMs, option } = this.#patience
    const { name, ...unnamed } = statement
    if (name !== undefined && this.#prepares) this.prepared.add(name)
    try {
      if (this.#connection === undefined) throw new TypeError('The connection is not ready.')
      const answer = await this.#connection.run(this.#prepares ? statement : unnamed, timeoutMs + moreMs, option)
      this.answeredAt = performance.now()
      return answer
    } catch (error) {
      if (sqlFault(error) === 'connection') await this.close(error)
      throw error
    }
  }
}
