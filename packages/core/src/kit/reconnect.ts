import { backoff, orAbort, sleep } from './waits.ts'

const shortestMs = 50
/**
 * A breaker of the relay retries once a second at most, so the two waits together stay under 2 s. With 1 s here
 * publishing to Kafka resumed up to 2.4 s after a restarted server answered, and a client that retried constantly had
 * its answer after 0.1 s.
 */
const longestMs = 500

/**
 * How long an adapter waits before it reconnects, in ms: 50, doubling to 500. A restart is noticed immediately, and a
 * long outage costs two attempts a second.
 *
 * @param failures attempts that failed before the latest one.
 */
export function reconnectPauseMs(failures: number): number {
  return backoff(failures, { minMs: shortestMs, maxMs: longestMs })
}

export interface KeepConnectedOptions<Session> {
  /** Opens a session. It must reject when one of the signals aborts, and needs its own deadline. */
  readonly open: (signals: readonly AbortSignal[]) => Promise<Session>
  /** Ends the current session at `close`, and one that was opened in vain. */
  readonly end: (session: Session, reason: unknown) => unknown
  /** The session is the current one now. Call `lose` when it ends. */
  readonly onOpen?: (session: Session) => void
  /** Whether a lost session has to be replaced. Default: always. */
  readonly isWanted?: () => boolean
  /** For a publisher with several connections: the signal that it aborts before it closes them. */
  readonly closing?: () => AbortSignal
}

/** One session between `connect` and `close`. */
export interface KeptConnection<Session> {
  readonly current: Session | undefined
  /** Why there is no current session. */
  readonly problem: unknown
  /** One attempt, which rejects if it fails. It does nothing while there is a session, and works again after `close`. */
  readonly connect: (signal: AbortSignal) => Promise<void>
  /** The current session. Waits for an attempt in flight, until the signal aborts. */
  readonly afterAttempt: (signal: AbortSignal) => Promise<Session | undefined>
  /** If this session is the current one, another takes its place. The caller ends it. */
  readonly lose: (session: Session, reason: unknown) => void
  /** Keeps connecting in the background until there is a session. */
  readonly reconnect: () => void
  readonly close: () => Promise<void>
}

/** Keeps one session open, and replaces a lost one in the background, with the waits of `reconnectPauseMs`. */
export function keepConnected<Session>(options: KeepConnectedOptions<Session>): KeptConnection<Session> {
  let lifetime = new AbortController()
  const { end, onOpen, isWanted = () => true, closing = () => lifetime.signal } = options
  let current: Session | undefined
  let problem: unknown = new Error('Not connected: call connect first')
  let attempt: Promise<void> | undefined
  let recovery: Promise<void> | undefined

  async function open(signals: readonly AbortSignal[]): Promise<void> {
    const session = await options.open(signals)
    if (current !== undefined || closing().aborted) {
      await end(session, new Error('The connection is no longer needed'))
      return
    }
    current = session
    onOpen?.(session)
  }

  async function tryOnce(...signals: readonly AbortSignal[]): Promise<void> {
    const own = (attempt = open(signals))
    try {
      await own
    } catch (error) {
      problem = error
      throw error
    } finally {
      if (attempt === own) attempt = undefined
    }
  }

  async function recover(signal: AbortSignal): Promise<void> {
    for (let failures = 0; current === undefined && !signal.aborted && isWanted(); failures++)
      await tryOnce(signal).catch(() => sleep(reconnectPauseMs(failures), signal))
  }

  function reconnect(): void {
    if (current === undefined && !closing().aborted)
      recovery ??= recover(closing()).finally(() => (recovery = undefined))
  }

  function lose(session: Session, reason: unknown): void {
    if (current !== session) return
    current = undefined
    problem = reason
    reconnect()
  }

  return {
    get current() {
      return current
    },
    get problem() {
      return problem
    },
    lose,
    reconnect,
    async connect(signal) {
      if (lifetime.signal.aborted) lifetime = new AbortController()
      if (current !== undefined) return
      const closed = closing()
      await tryOnce(signal, closed)
      closed.throwIfAborted()
    },
    async afterAttempt(signal) {
      if (current === undefined && attempt !== undefined) await orAbort(attempt, signal).catch(() => undefined)
      return current
    },
    async close() {
      lifetime.abort(new Error('The publisher was closed'))
      const session = current
      if (session !== undefined) {
        lose(session, lifetime.signal.reason)
        await end(session, lifetime.signal.reason)
      }
      await recovery
    },
  }
}
