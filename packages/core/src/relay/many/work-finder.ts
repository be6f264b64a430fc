import { KnownAnswers } from '../../postgres/connection/known-answers.sql.ts'
import { Pool } from '../../postgres/connection/pool.ts'
import { fixedReservation } from '../../postgres/connection/pool-budget.ts'
import { Portion } from '../../postgres/connection/portion.ts'
import { Session } from '../../postgres/connection/session.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'
import { sqlFault } from '../../postgres/connection/sql-state.ts'
import type { RelaySettings } from '../relay-options.ts'
import { purgeIntervalMs } from '../index.ts'
import { findWorkStatement, readFoundWork, type ThoroughSearch, workSettings } from './find-work.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { lockTimeoutMs, type LockWaits } from './lock-waits.ts'
import { beginning, positionAfter, rangeFrom, type SearchPosition } from './search-position.ts'

/** Finds the outboxes of a database that need a relay, and listens for the wake-ups of all, on one connection. */
export interface WorkFinder {
  /**
   * Returns those of `asked` for which a relay may have something to do. Rejects when the database is unusable. `all` has
   * every outbox of the database, so that the statement is the same each time. Leaves out those whose events are locked.
   */
  find(all: readonly Names[], asked: ReadonlySet<Names>): Promise<ReadonlySet<Names>>
  close(): Promise<void>
}

/** Short, because outages are noticed by this. */
const timeoutMs = 5000

/** Outboxes in one statement. While it is planned, it locks ten relations of each, and a server has 6,400 such locks. */
const mostTogether = 100

/** How often everything is looked at again: rows changed by hand, published events to delete, and refused outboxes. */
const thoroughMs = 60_000

/**
 * A relay is not started for the first expired event, but a tenth of the retention later. At most half an hour later,
 * because the alert OutboxRetentionStalled fires after one.
 */
const purgeSlackMs = (retainMs: number): number => Math.min(retainMs / 10, 1_800_000)

/** Statements that the server keeps on this connection before it is replaced. */
const mostPrepared = 50

export function createWorkFinder(
  client: SqlConnector,
  { listen, retainPublishedMs }: Pick<RelaySettings, 'listen' | 'retainPublishedMs'>,
  locks: LockWaits,
  onNotification: (channel: string, payload?: string) => void,
): WorkFinder {
  const lastSearch = new WeakMap<Names, { readonly position: SearchPosition; readonly hasWork: boolean }>()
  /** Outboxes whose part of the statement was refused. They have no part in the next ones. */
  const refused = new Set<Names>()
  const purges = retainPublishedMs > 0 && retainPublishedMs < Infinity
  /** The oldest expired event of each outbox, and when its relay was first asked to delete it. */
  const expired = new WeakMap<Names, { readonly oldest: string; readonly at: number }>()
  const briefly = rememberStatements()
  const purgeMs = purges ? retainPublishedMs + purgeSlackMs(retainPublishedMs) : undefined
  const thoroughly = rememberStatements({ purgeMs })
  const answers = new KnownAnswers()
  const portion = new Portion(timeoutMs)
  let channels: readonly string[] = []
  let thoroughAt = 0
  let isThorough = false
  const settings = { ...workSettings, lock_timeout: String(lockTimeoutMs) }
  const pool = new Pool({ reserve: () => fixedReservation(1), settings, mostPrepared })
  const session = new Session({ client, timeoutMs, channels: () => channels, onNotification }, pool)

  const isLocked = (names: Names): boolean => locks.lockOf(names)?.tables.includes('events') ?? false

  /**
   * An event that outlasts two purges is kept by a longer wish, or belongs to another group. Then the relay may stop. It
   * starts again after the same slack, for the expired events behind that one.
   */
  function needsPurge(names: Names, oldest: string | undefined): boolean {
    if (oldest === undefined) return false
    const now = performance.now()
    const purgingMs = 2 * purgeIntervalMs(retainPublishedMs) + timeoutMs
    const restingMs = Math.max(thoroughMs, purgeSlackMs(retainPublishedMs))
    const last = expired.get(names)
    if (last?.oldest === oldest && now < last.at + purgingMs + restingMs) return now < last.at + purgingMs
    expired.set(names, { oldest, at: now })
    return true
  }

  async function findIn(part: readonly Names[], asked: ReadonlySet<Names>, found: Set<Names>): Promise<void> {
    const outboxes = part.filter((names) => !isLocked(names))
    if (!outboxes.some((names) => asked.has(names))) return
    const sentAt = performance.now()
    const positionOf = (names: Names): SearchPosition =>
      isThorough ? beginning : (lastSearch.get(names)?.position ?? beginning)
    const ranges = outboxes.map((names) => (asked.has(names) ? rangeFrom(positionOf(names), sentAt) : undefined))
    // A relay may stop only after a search that included expired events, and counted the dead due times that it left.
    const wereIdle = outboxes.every((names) => !asked.has(names) || lastSearch.get(names)?.hasWork === false)
    const known = answers.to('database')
    const statement = (wereIdle && !isThorough ? briefly : thoroughly)(outboxes)(ranges, known)
    try {
      const workAt = readFoundWork((await portion.watch(session.run(statement))).rows, known)
      for (const [place, names] of outboxes.entries()) {
        if (!asked.has(names)) continue
        const work = workAt(place)
        const hasWork = work.firstPending !== undefined || work.hasDue || needsPurge(names, work.expired)
        lastSearch.set(names, { position: positionAfter(positionOf(names), work, sentAt), hasWork })
        if (hasWork) found.add(names)
      }
    } catch (error) {
      if (sqlFault(error) === 'connection') throw error
      if (sqlFault(error) === 'locked') await locks.look(session)
      if (outboxes.some(isLocked)) return findIn(outboxes, asked, found)
      const [first] = outboxes
      if (outboxes.length > 1) {
        const middle = Math.ceil(outboxes.length / 2)
        await findIn(outboxes.slice(0, middle), asked, found)
        await findIn(outboxes.slice(middle), asked, found)
      } else if (first !== undefined) {
        // Its relay finds out why, and reports it.
        refused.add(first)
        found.add(first)
      }
    }
  }

  return {
    async find(all, asked) {
      const now = performance.now()
      isThorough = now >= thoroughAt
      if (isThorough) {
        thoroughAt = now + thoroughMs
        refused.clear()
      }
      if (all.length === 0) await pool.closeUnused(0)
      if (listen) channels = all.flatMap(({ channel, slotsChannel }) => [channel, slotsChannel])
      const found = new Set([...asked].filter((names) => refused.has(names)))
      const together = all.filter((names) => !refused.has(names))
      const size = portion.of(mostTogether)
      for (let first = 0; first < together.length; first += size)
        await findIn(together.slice(first, first + size), asked, found)
      if (channels.length > 0) await session.connect()
      return found
    },
    close: () => session.close(),
  }
}

/** The text for many outboxes is long, and the same each time. */
function rememberStatements(
  thorough?: ThoroughSearch,
): (outboxes: readonly Names[]) => ReturnType<typeof findWorkStatement> {
  type Remembered = { readonly outboxes: readonly Names[]; readonly statement: ReturnType<typeof findWorkStatement> }
  const remembered = new WeakMap<Names, Remembered>()
  return (outboxes) => {
    const [first] = outboxes
    const last = first === undefined ? undefined : remembered.get(first)
    const isSame =
      last?.outboxes.length === outboxes.length && outboxes.every((names, at) => names === last.outboxes[at])
    if (last !== undefined && isSame) return last.statement
    const statement = findWorkStatement(outboxes, thorough)
    if (first !== undefined) remembered.set(first, { outboxes, statement })
    return statement
  }
}
