import { orAbort, within } from '../../kit/waits.ts'
import type { RowSet, SqlConnection, SqlConnector, Statement } from '../../contract/sql-client.ts'
import { type ErrorContext, explainConnection } from './connection-errors.ts'
import { isWritableStatement } from './session.sql.ts'

export interface ConnectionOptions extends Pick<ErrorContext, 'afterOutage'> {
  /** How long connecting and the answer to each statement may take, in ms. */
  readonly timeoutMs: number
  /** Names the option behind `timeoutMs` in the error of a missed deadline. */
  readonly option?: string | undefined
  /** Ends every wait immediately, which rejects with the reason of the signal. */
  readonly signal?: AbortSignal | undefined
}

/**
 * Inorder's own connections have this method if their pool takes them back. After a call of it, `close` returns the connection to that
 * pool, unless readings have already kept it for a minute. It takes the place of `release`, because a program that wraps our connections counts on a call of `close`.
 */
export const keepOnClose: unique symbol = Symbol('keepOnClose')

export interface ReusableConnection extends SqlConnection {
  [keepOnClose]?: () => void
}

/**
 * A connection on which every wait ends. A frozen server, or a network that went away, leaves a socket open and never
 * answers. After a missed deadline all statements fail immediately, and the owner must close the connection.
 */
export interface Connection extends ReusableConnection {
  /** `timeoutMs` replaces the deadline of the connection for this statement. Infinity: only the signal ends the wait. */
  run(statement: Statement, timeoutMs?: number, option?: string): Promise<RowSet>
  /** Never rejects. */
  close(): Promise<void>
}

/** How much longer than its `statement_timeout` the answer to a statement may take, in ms. */
export const answerMs = 1000

/** @throws what `explainConnection` returns, as do the statements of the connection. */
export async function openConnection(client: SqlConnector, options: ConnectionOptions): Promise<Connection> {
  const { timeoutMs, signal, afterOutage } = options
  let silence: unknown

  async function inTime<T>(
    during: ErrorContext['during'],
    start: () => Promise<T>,
    ms: number,
    option = options.option,
  ): Promise<T> {
    signal?.throwIfAborted()
    try {
      if (silence !== undefined) throw silence as Error
      const answer = await within(signal === undefined ? start() : orAbort(start(), signal), ms)
      if (answer !== undefined) return answer.value
      silence = silenceError(during, { timeoutMs: ms, option, afterOutage })
      throw silence
    } catch (error) {
      signal?.throwIfAborted()
      throw explainConnection(error, { during, afterOutage })
    }
  }

  let opening: Promise<SqlConnection> | undefined
  const opened = await inTime('login', () => (opening = client.connect()), timeoutMs).catch((error: unknown) => {
    // A pool cannot take a request back, and counts the connection as used when it comes.
    void opening?.then(close, () => undefined)
    throw error
  })
  const keep = (opened as ReusableConnection)[keepOnClose]
  return {
    ...(keep && { [keepOnClose]: keep }),
    ...(opened.processId !== undefined && { processId: opened.processId }),
    ...(opened.onNotification && { onNotification: opened.onNotification.bind(opened) }),
    ended: opened.ended,
    run: (statement, ms = timeoutMs, option) => inTime('statement', () => opened.run(statement), ms, option),
    close: () => close(opened),
    ...(opened.release && { release: async () => opened.release?.().catch(() => undefined) }),
  }
}

interface UseOptions extends ConnectionOptions {
  /**
   * Whether the connection goes back to its pool if `work` resolves. Set it for work that recurs, because otherwise the application must
   * replace a warm connection each time. Such work must end its transactions, and change no setting beyond them.
   */
  readonly givesBack?: true
}

/**
 * Runs `work` on a connection of the client, and closes it afterwards. It prepares no statement, because a pooler in transaction mode may
 * lend it a server session that lacks the statement, or that has it from another client.
 */
export async function withConnection<T>(
  client: SqlConnector,
  options: UseOptions,
  work: (connection: Connection) => Promise<T>,
): Promise<T> {
  const connection = await openConnection(client, options)
  try {
    const result = await work({ ...connection, run: ({ name: _, ...unnamed }, ms) => connection.run(unnamed, ms) })
    const keep = options.givesBack && connection[keepOnClose]
    if (keep && (await isWritable(connection))) keep()
    return result
  } finally {
    await connection.close()
  }
}

/** After a switchover, the old primary can stay up and read-only. A tool that only reads would then watch that server forever. */
async function isWritable(connection: Connection): Promise<boolean> {
  const answer = await connection.run(isWritableStatement, answerMs).catch(() => undefined)
  return answer?.rows[0]?.[0] === 't'
}

class Silence extends Error {}

/** The error of a wait that has reached its deadline. */
export function silenceError(
  during: ErrorContext['during'],
  { timeoutMs, option, afterOutage }: ConnectionOptions,
): unknown {
  const what = during === 'login' ? 'no connection was opened or became free' : 'it did not answer'
  const limit = `${String(timeoutMs)} ms${option === undefined ? '' : `, which ${option} sets`}`
  return explainConnection(new Silence(`${what} within ${limit}`), { during, afterOutage })
}

/** Whether this error comes from `silenceError`, and not from the server or the network. */
export function isSilence(error: unknown): boolean {
  return error instanceof Error && error.cause instanceof Silence
}

async function close(connection: SqlConnection): Promise<void> {
  await within(connection.close(), answerMs).catch(() => undefined)
}
