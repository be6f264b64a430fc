import { OutboxError } from '../../contract/errors.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'
import type { RelaySettings } from '../relay-options.ts'
import { createPace, retryPauseMs } from '../../postgres/connection/pace.ts'
import { sleep } from '../../kit/waits.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { decide, isSearched } from './decide.ts'
import { createLockWaits, lockTimeoutMs } from './lock-waits.ts'
import { type Lender, Pool } from '../../postgres/connection/pool.ts'
import { reserveConnections } from '../../postgres/connection/pool-budget.ts'
import type { ServedOutbox } from './served-outbox.ts'
import { createWorkFinder } from './work-finder.ts'

/** The outboxes of one database, which share its connections. */
export interface ServedDatabase {
  /** For the relay of one of its outboxes. */
  readonly poolOf: (names: Names) => Lender
  add(outbox: ServedOutbox): void
  /** Begins to stop its relay. */
  remove(outbox: ServedOutbox): void
  /** Stops all relays and closes the connections. */
  stop(graceMs: number): Promise<void>
}

/** Relays of a database that start at the same time, not counting those that wait for a lock. A start takes some twenty statements. */
const mostStarting = 8

/** A shorter lock on a table of an idle outbox is not reported. A starting relay waits as long by default. */
const longLockMs = 5000

/** Each outbox has its own prepared statements, and 8 of a relay take about 1 MB of the server's memory. */
const mostPrepared = 400

export function serveDatabase(
  connector: SqlConnector,
  settings: Pick<RelaySettings, 'pollMaxMs' | 'listen' | 'retainPublishedMs'>,
  idleMs: number,
): ServedDatabase {
  const outboxes = new Set<ServedOutbox>()
  /** Outboxes that are no longer listed, while their relays stop. */
  const leaving = new Set<Promise<void>>()
  const stopped = new AbortController()
  const pace = createPace()
  const reservation = reserveConnections(connector, 'relayMany')
  const ofRelays = {
    // One is for the search.
    get connections() {
      return reservation.connections - 1
    },
    release: () => undefined,
  }
  const lockTimeout = { lock_timeout: String(lockTimeoutMs) }
  const pool = new Pool({ reserve: () => ofRelays, settings: lockTimeout, mostPrepared, keepsUnused: true })
  const locks = createLockWaits(connector, pool, pace.wake)
  const finder = createWorkFinder(connector, settings, locks, (channel, payload) => {
    pool.notify(channel, payload)
    for (const outbox of outboxes) {
      if (outbox.names.channel !== channel || outbox.phase === 'awake') continue
      outbox.wake()
      pace.wake()
    }
  })
  const loop = run()

  async function search(now: number): Promise<void> {
    const asked = [...outboxes].filter((outbox) => isSearched(outbox, now, idleMs))
    try {
      const found = await finder.find(
        [...outboxes].map(({ names }) => names),
        new Set(asked.map(({ names }) => names)),
      )
      for (const outbox of asked) {
        const lock = locks.lockOf(outbox.names)
        // Locked events were not searched, and a sleeping outbox keeps its fault until the lock ends.
        if (lock !== undefined && (outbox.phase === 'asleep' || lock.tables.includes('events'))) continue
        outbox.searched(found.has(outbox.names))
      }
    } catch (cause) {
      // A stop ends the search in flight, which says nothing about the database.
      if (!stopped.signal.aborted) for (const outbox of outboxes) outbox.unreachable(cause)
      throw cause
    }
  }

  function act(now: number): void {
    let starting = [...outboxes].filter(({ phase, names }) => phase === 'starting' && !locks.isWaiting(names)).length
    // Outboxes whose last start failed go last.
    for (const outbox of [...outboxes].sort((a, b) => a.retryAt - b.retryAt)) {
      const action = decide(outbox, now, idleMs)
      if (action === 'stop') void outbox.stop()
      const lock = locks.lockOf(outbox.names)
      if (lock !== undefined && now >= lock.since + longLockMs)
        outbox.unreachable(lockedError(outbox.names, lock.tables))
      if (action !== 'start' || lock !== undefined || starting >= mostStarting) continue
      starting += 1
      // The next one may start.
      void outbox.start().then(pace.wake)
    }
  }

  async function run(): Promise<void> {
    let failures = 0
    while (!stopped.signal.aborted) {
      const now = performance.now()
      try {
        await search(now)
        failures = 0
        act(now)
        await pool.closeUnused(idleMs)
        await pace.wait(settings.pollMaxMs)
      } catch {
        await sleep(retryPauseMs(failures), stopped.signal)
        // eslint-disable-next-line no-useless-assignment -- The next failure reads the count, which the linter does not see.
        failures += 1
      }
    }
  }

  function remove(outbox: ServedOutbox, graceMs?: number): void {
    outboxes.delete(outbox)
    const left = outbox.stop(graceMs).finally(() => leaving.delete(left))
    leaving.add(left)
  }

  return {
    poolOf: (names) => locks.poolOf(names),
    add(outbox) {
      outboxes.add(outbox)
      pace.wake()
    },
    remove,
    async stop(graceMs) {
      stopped.abort()
      pace.wake()
      await finder.close()
      await loop
      for (const outbox of outboxes) remove(outbox, graceMs)
      await Promise.all(leaving)
      await locks.close()
      await pool.closeUnused(0)
      reservation.release()
    },
  }
}

function lockedError({ schema }: Names, tables: readonly string[]): OutboxError {
  return new OutboxError(
    'DATABASE_UNREACHABLE',
    `Another session has locked tables of the outbox in schema "${schema}": ${tables.join(', ')}. Wait for its transaction, or end it.`,
  )
}
