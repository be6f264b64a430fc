import { keepConnected } from '@inorder/core/adapter'
import { type Access, connectProblem } from './failure.ts'
import type { Session } from './session.ts'

/** The current session, and those that are ending. */
export interface Sessions {
  /** Why there is no current session. */
  readonly problem: unknown
  readonly connect: (signal: AbortSignal) => Promise<void>
  /** The current session. Waits while one is being opened, which is short. */
  readonly usable: (signal: AbortSignal) => Promise<Session | undefined>
  readonly isCurrent: (session: Session) => boolean
  /** Sends nothing more on a session. Work in flight may finish, unless it must end immediately. */
  readonly retire: (session: Session, reason: unknown, end: 'when idle' | 'immediately') => void
  /**
   * Runs work that needs the connections of a session. A retired session ends with its last work. Every request must run in
   * here, or the failure of another topic would close its connection, which looks like an outage of the broker.
   */
  readonly use: <T>(session: Session, work: () => Promise<T>) => Promise<T>
  readonly close: () => Promise<void>
}

/** How a client library reaches the cluster. */
export interface Cluster {
  readonly access: Access
  /** The configured brokers, each as `host:port`. */
  readonly brokers: () => readonly string[] | Promise<readonly string[]>
  /** @throws the client's error, or the reason of the first signal that aborts. */
  readonly open: (signals: readonly AbortSignal[]) => Promise<Session>
}

/** Keeps one session open between `connect` and `close`, and replaces one that is retired. */
export function createSessions(cluster: Omit<Cluster, 'brokers'>, connectTimeoutMs: number): Sessions {
  /** Those with open sockets. */
  const all = new Set<Session>()
  const kept = keepConnected<Session>({
    open: openInTime,
    onOpen: (session) => all.add(session),
    end: endNow,
  })

  async function openInTime(signals: readonly AbortSignal[]): Promise<Session> {
    try {
      const session = await cluster.open([...signals, AbortSignal.timeout(connectTimeoutMs)])
      cluster.access.hasConnected = true
      return session
    } catch (error) {
      const stopped = signals.find(({ aborted }) => aborted)
      throw stopped === undefined ? connectProblem(error, cluster.access, connectTimeoutMs) : error
    }
  }

  function retire(session: Session, reason: unknown, end: 'when idle' | 'immediately'): void {
    kept.lose(session, reason)
    if (end === 'when idle' && session.inFlight > 0) return
    void session.ended.then(() => all.delete(session))
    // A plain error: kafkajs reads its code, which distinguishes a lost connection from one that was closed here.
    session.destroy(new Error(`The connection was replaced: ${String(reason)}`))
  }

  async function endNow(session: Session, reason: unknown): Promise<void> {
    retire(session, reason, 'immediately')
    await session.ended
  }

  return {
    get problem() {
      return kept.problem
    },
    retire,
    connect: kept.connect,
    usable: kept.afterAttempt,
    isCurrent: (session) => kept.current === session,
    async use(session, work) {
      session.inFlight += 1
      try {
        return await work()
      } finally {
        session.inFlight -= 1
        if (kept.current !== session) retire(session, kept.problem, 'when idle')
      }
    },
    async close() {
      await kept.close()
      await Promise.all([...all].map((session) => endNow(session, new Error('The publisher was closed'))))
    },
  }
}
