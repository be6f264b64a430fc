import { setMaxListeners } from 'node:events'
import { openConnection } from '../connection/connection.ts'
import { OutboxError } from '../contract/errors.ts'
import type { RowSet, SqlConnection, SqlConnector, Statement } from '../contract/sql-client.ts'
import { sqlFault } from '../contract/sql-state.ts'
import { beginStatement, rollbackStatement } from '../relay/sessions/session.ts'
import { requireWritable } from '../relay/sessions/require-writable.ts'
import { expectsLockTimeout } from '../storage/many/locked-tables.ts'
import type { Names } from '../storage/names.ts'
import { isListen } from '../storage/wake.ts'
import { endsTransaction, withSettings } from './connection-settings.ts'
import { createLockWaits, lockTimeoutMs, type LockWaits, type Unanswered } from './lock-waits.ts'

/** Few connections for the sessions of many relays. */
export interface SharedConnections {
  /** Its sessions take a connection for one statement, or for one transaction. They wait for locks without one. */
  readonly clientOf: (names: Names) => SqlConnector
  readonly locks: LockWaits
  /** Calls all sessions that wait for notifications. */
  notify(channel: string, payload?: string): void
  /** Closes the connections that no session has used for `forMs`, and unused ones above the limit. */
  closeUnused(forMs: number): Promise<void>
  /** After the last session has ended: closes the connections, also those that are still opening. */
  close(): Promise<void>
}

interface Shared {
  readonly connection: SqlConnection
  /** Names of its prepared statements. */
  readonly prepared: Set<string>
  usedAt: number
}

/**
 * Each outbox has its own prepared statements, and the server keeps them until their connection ends. One with more is
 * replaced: 8 statements of a relay take about 1 MB.
 */
const mostPrepared = 400

/** A connection that is still opening after this many ms gives its place to another. */
const openingMs = 30_000

const noRows: RowSet = { rows: [], affected: 0 }

export function shareConnections(connector: SqlConnector, most: () => number, onLocks: () => void): SharedConnections {
  const withTimeout = withSettings(connector, { lock_timeout: String(lockTimeoutMs) })
  const locks = createLockWaits(clientOf(), onLocks)
  const unused: Shared[] = []
  const waiting: (() => void)[] = []
  const listeners = new Set<SharedConnections['notify']>()
  const stopped = new AbortController()
  // Every statement listens to it, and Node reports more than ten listeners as a leak.
  setMaxListeners(0, stopped.signal)
  let open = 0

  function freed(): void {
    waiting.shift()?.()
  }

  async function openOne(): Promise<Shared> {
    open += 1
    let connection: SqlConnection | undefined
    try {
      const opened = await openConnection(withTimeout, { timeoutMs: openingMs, signal: stopped.signal })
      // Later statements have the deadline of their session.
      connection = { ...opened, run: (statement) => opened.run(statement, Infinity) }
      // Before any statement, because the sessions check only the first connection that they get.
      await requireWritable(opened)
    } catch (error) {
      open -= 1
      await connection?.close()
      freed()
      throw error
    }
    const shared: Shared = { connection, prepared: new Set(), usedAt: performance.now() }
    void connection.ended.then(() => {
      open -= 1
      const index = unused.indexOf(shared)
      if (index >= 0) unused.splice(index, 1)
      freed()
      return shared.connection.close()
    })
    return shared
  }

  async function take(): Promise<Shared> {
    for (;;) {
      // The last one first, so that the others are unused when there is little to do.
      const shared = unused.pop()
      if (shared !== undefined) return shared
      if (open < most()) return openOne()
      await new Promise<void>((resolve) => {
        waiting.push(resolve)
      })
    }
  }

  function giveBack(shared: Shared): void {
    shared.usedAt = performance.now()
    if (shared.prepared.size > mostPrepared || open > most()) void shared.connection.close()
    else {
      unused.push(shared)
      freed()
    }
  }

  function openSession(names: Names | undefined): SqlConnection {
    let held: Shared | undefined
    const closed = new AbortController()
    /** BEGIN is sent with the first statement, so that both can be retried. A lock timeout of a later one is an error. */
    let transaction: 'none' | 'announced' | 'open' = 'none'
    let finish: (reason: undefined) => void
    let listener: SharedConnections['notify'] | undefined
    const ended = new Promise<undefined>((resolve) => {
      finish = resolve
    })

    const isClosed = (): boolean => closed.signal.aborted

    async function hold(): Promise<Shared> {
      const shared = held ?? (isClosed() ? undefined : await take())
      // It may have been closed while it waited.
      if (isClosed() && shared !== undefined) giveBack(shared)
      if (shared === undefined || isClosed()) throw new OutboxError('RELAY_STATE', 'This session is closed.')
      held = shared
      return shared
    }

    function release(): void {
      if (held === undefined || transaction === 'open') return
      giveBack(held)
      held = undefined
    }

    async function close(): Promise<void> {
      closed.abort()
      if (listener !== undefined) listeners.delete(listener)
      finish(undefined)
      // It may be in a statement or a transaction, which ends with it.
      const interrupted = held
      held = undefined
      await interrupted?.connection.close()
    }

    async function sendOn({ connection, prepared }: Shared, statement: Statement): Promise<RowSet | Unanswered> {
      const was = transaction
      // The lock may have been found while this session waited for a connection.
      if (was !== 'open' && names !== undefined && locks.blocks(names, statement)) return 'blocked'
      if (statement.name !== undefined) prepared.add(statement.name)
      try {
        if (was === 'announced') {
          transaction = 'open'
          await connection.run(beginStatement)
        }
        const answer = await connection.run(statement)
        if (endsTransaction(statement)) transaction = 'none'
        return answer
      } catch (error) {
        if (sqlFault(error) !== 'locked') throw error
        if (was !== 'none') await connection.run(rollbackStatement)
        transaction = was === 'none' ? 'none' : 'announced'
        // Before the next session gets this connection, and waits for a table of the same migration.
        await locks.look(connection)
        if (was === 'open' || names === undefined || expectsLockTimeout(statement)) throw error
        return 'timed out'
      }
    }

    async function send(statement: Statement): Promise<RowSet | Unanswered> {
      const shared = await hold()
      try {
        return await sendOn(shared, statement)
      } catch (error) {
        if (sqlFault(error) === 'connection') await close()
        throw error
      } finally {
        release()
      }
    }

    return {
      ended,
      close,
      onNotification(call) {
        listener = call
        listeners.add(call)
      },
      async run(statement) {
        // One connection listens for all outboxes.
        if (isListen(statement)) return noRows
        if (statement.text === beginStatement.text) {
          if (transaction === 'none') transaction = 'announced'
          return noRows
        }
        if (transaction === 'announced' && endsTransaction(statement)) {
          transaction = 'none'
          return noRows
        }
        // In both cases a lock timeout is thrown.
        if (names === undefined || transaction === 'open') return (await send(statement)) as RowSet
        return locks.retry<RowSet>(names, statement, () => send(statement), closed.signal)
      },
    }
  }

  function clientOf(names?: Names): SqlConnector {
    return {
      isEnding: () => connector.isEnding?.() ?? false,
      connect: () => Promise.resolve(openSession(names)),
    }
  }

  async function closeUnused(forMs: number): Promise<void> {
    const before = performance.now() - forMs
    // The last one is the latest used.
    const kept = unused.findIndex(({ usedAt }) => usedAt > before)
    const closing = unused.splice(0, Math.max(kept < 0 ? unused.length : kept, open - most()))
    await Promise.all(closing.map(({ connection }) => connection.close()))
  }

  return {
    clientOf,
    locks,
    notify(channel, payload) {
      for (const listener of listeners) listener(channel, payload)
    },
    closeUnused,
    close() {
      stopped.abort()
      return closeUnused(0)
    },
  }
}
