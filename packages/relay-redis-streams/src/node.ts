import { setTimeout as delay } from 'node:timers/promises'
import { keepConnected } from '@inorder/core/adapter'
import { noop } from '@inorder/core/internal/kit'
import type { Address } from './connection.ts'
import type { Settings } from './options.ts'
import { canSend, destroy, openSession, type Session } from './session.ts'

/** One Redis server and its sessions, one at a time. */
export interface Node {
  /** Its address; undefined when the connection options contain it. */
  readonly at: Required<Address> | undefined
  /** The current session. */
  readonly session: () => Session | undefined
  /** Why there is no session. */
  readonly problem: () => unknown
  /** Opens a session now, and rejects when that fails. */
  readonly connect: (signal: AbortSignal) => Promise<void>
  /** Keeps connecting until there is a session, unless there is one or an attempt is running. */
  readonly wake: () => void
  /** Ends a session, for any reason, and starts to connect again. Its events in flight become unknown. */
  readonly retire: (session: Session, reason: unknown) => void
  /** Resolves when every connection is closed. `closing` has aborted before. */
  readonly close: () => Promise<void>
}

/** Decisions of a node's owner. */
export interface NodeHooks {
  /** Whether a lost session has to be replaced. One that is not fenced always is. */
  readonly wanted: () => boolean
  /** Called when a session was lost. */
  readonly lost: () => void
  /** Aborts when the publisher is closed; a new signal after it connects again. */
  readonly closing: () => AbortSignal
}

export function createNode(settings: Settings, at: Required<Address> | undefined, hooks: NodeHooks): Node {
  const unfenced = new Set<Session>()
  const kept = keepConnected<Session>({
    open: (signals) => openSession(settings, at, unfenced, signals),
    onOpen(session) {
      const ended = (): void => retire(session, new Error('The connection to Redis was lost'))
      if (session.redis.status === 'ready') session.redis.once('end', ended)
      else ended()
    },
    end: ({ redis }) => destroy(redis),
    isWanted: () => hooks.wanted() || unfenced.size > 0,
    closing: hooks.closing,
  })

  function retire(session: Session, reason: unknown): void {
    if (session.fenceWait !== undefined) return
    destroy(session.redis)
    if (session.inFlight === 0 || settings.fence === 'none') {
      session.fenceWait = Promise.resolve()
    } else {
      unfenced.add(session)
      const fenced = new Promise<void>((resolve) => (session.fenced = resolve))
      session.fenceWait = Promise.race([fenced, delay(settings.fenceTimeoutMs, undefined, { ref: false })])
    }
    kept.lose(session, reason)
    if (!hooks.closing().aborted) hooks.lost()
  }

  return {
    at,
    session: () => (kept.current !== undefined && canSend(kept.current.redis) ? kept.current : undefined),
    problem: () => (kept.current === undefined ? kept.problem : new Error('The connection to Redis is ending')),
    connect: kept.connect,
    wake: kept.reconnect,
    retire,

    async close() {
      const session = kept.current
      if (session !== undefined) retire(session, hooks.closing().reason)
      await kept.close()
      if (unfenced.size > 0) {
        const last = await openSession(settings, at, unfenced, [AbortSignal.timeout(settings.fenceTimeoutMs)]).catch(
          noop,
        )
        if (last !== undefined) destroy(last.redis)
      }
      if (session === undefined || session.redis.status === 'end') return
      await new Promise<void>((resolve) => session.redis.once('end', () => resolve()))
    },
  }
}
