import { decideRules, scopesOf } from '../../postgres/retention/retention.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { countPurgeableStatement, readPurge } from '../../postgres/retention/purge.sql.ts'
import { knownRetentions } from './known-retentions.ts'
import {
  lookedAtForBacklog,
  type OutboxVitals,
  readVitals,
  type Sampled,
  samplingRelayStatement,
  type Stops,
  vitalsStatement,
} from './backlog.sql.ts'
import { type ReadingOptions, unlessItTakesLong, withReading } from '../reading.ts'
import { readVocabulary } from '../schemas.ts'
import type { ReadingParts } from '../session.ts'
import { type CountedEvents, countEventsStatement, readCounted } from './count-events.sql.ts'
import { type Count, summarize } from './counts.ts'

/**
 * The state of an outbox, for metrics. Ages are in seconds. Counting can time out, for example because of a transaction
 * that is open for hours. Then only `retrying` and `held` are counted and some ages are undefined. The causes of
 * blocked keys, and that transaction, are still known.
 */
export interface Backlog {
  /** Events by state. Exact up to 2,000 pending ones and 2,000 of each other state, estimated above. */
  readonly events: Readonly<Partial<Record<BacklogState, number>>>
  /** Age of the oldest pending event, since it became pending; 0 without one. */
  readonly oldestPendingAgeSeconds: number | undefined
  /**
   * The same without paused events. Next to thousands of those, it is the oldest of a sample. The copies of a backfill, and
   * the events that wait for them, count only since the latest copy was handled.
   */
  readonly oldestUnpausedAgeSeconds: number | undefined
  /** Lanes whose first event is retrying, is held, or waits for a handler or a backfill, and lanes that an operator has paused. */
  readonly blockedLanes: number
  /** How long the longest blocked lane has been blocked; 0 without one. The wait for the copies of an earlier topic does not count. */
  readonly oldestBlockedLaneAgeSeconds: number
  /** How long the oldest published event is past the retention of its topic; 0 when it is not. */
  readonly retentionOverdueSeconds: number | undefined
  /** Age of the oldest transaction of this database that holds vacuum back; 0 when there is none. */
  readonly oldestTransactionAgeSeconds: number
  /** Relays with a valid lease. */
  readonly relaysAlive: number
}

/**
 * - `ready`: pending, and not blocked. - `scheduled`: waits for its time. - `retrying`: failed, and waits for its
 *   retry. - `blocked`: paused, waiting for a handler or a backfill, or behind an event that cannot run.
 * - `in_flight`: at a relay, as
 *   of its last heartbeat. - `held` and `failed`: out of attempts or permanently rejected.
 */
export type BacklogState = 'ready' | 'scheduled' | 'retrying' | 'blocked' | 'in_flight' | 'held' | 'failed'

/**
 * Reads the state of the outbox; undefined when another process samples it. `relays` are the names of the relays of
 * this process. The process samples whose sampling relay started first.
 */
export async function readBacklogOnce(
  parts: ReadingParts,
  relays: readonly string[] | undefined,
  options: ReadingOptions,
): Promise<Backlog | undefined> {
  return withReading(parts, options, async (session) => {
    if (relays !== undefined) {
      const [row] = (await session.run(samplingRelayStatement(parts.names))).rows
      if (row === undefined || !relays.includes(row[0] as string)) return undefined
    }
    const source = await readVocabulary(session, parts.names)
    const vitals = readVitals((await session.run(vitalsStatement(parts.names, source))).rows)
    const facts = await unlessItTakesLong(session, async () => ({
      ...readCounted((await session.run(countEventsStatement(parts.names, source)(lookedAtForBacklog))).rows),
      overdueSeconds: await readOverdueSeconds(session, parts.names),
    }))
    return toBacklog(vitals, facts)
  })
}

/** One step for each retention is enough, because relays keep their cursors close to the first expired event. */
async function readOverdueSeconds(session: SqlSession, names: Names): Promise<number> {
  const known = await knownRetentions(session, names)
  let mostMs = 0
  for (const scope of scopesOf(decideRules(known.wishes))) {
    const { rows } = await session.run(countPurgeableStatement(names)(scope, 1, known.cursorOf(scope)))
    mostMs = Math.max(mostMs, readPurge(rows).overdueMs)
  }
  return mostMs / 1000
}

/** Replaces counts that reached their limit with estimates. Pure. */
export function toBacklog(
  vitals: OutboxVitals,
  facts: (CountedEvents & { readonly overdueSeconds: number }) | undefined,
): Backlog {
  const { heldRows, held, retried, uncounted, heldLanes, oldestStopSeconds, oldestTransactionSeconds, relaysAlive } =
    vitals
  const waiting = facts?.rows.flatMap(({ wait, ageMs }) => (wait && wait.keys > 0 ? { ...wait, ageMs } : [])) ?? []
  const events = facts && countEvents(vitals, facts)
  // The counted keys are a random sample, so their blocked events stand for all.
  const countedBlocked = facts === undefined ? 0 : summarize(facts, []).blocked.count
  const waitingKeys =
    waiting.reduce((total, { keys }) => total + keys, 0) * ((events?.blocked ?? 0) / (countedBlocked || 1))
  const waitingSeconds = waiting.map(({ waitsFor, ageMs }) => (waitsFor === 'earlier-copies' ? 0 : (ageMs ?? 0) / 1000))
  return {
    events: {
      ...events,
      retrying: whole(retried) + uncounted,
      held: whole(heldRows),
    },
    oldestPendingAgeSeconds: facts === undefined ? undefined : (facts.oldestMs ?? 0) / 1000,
    oldestUnpausedAgeSeconds: facts === undefined ? undefined : (facts.oldestUnpausedMs ?? 0) / 1000,
    blockedLanes: lanesOf(retried) + uncounted + lanesOf(held) + heldLanes + Math.round(waitingKeys),
    oldestBlockedLaneAgeSeconds: Math.max(oldestStopSeconds ?? 0, ...waitingSeconds),
    retentionOverdueSeconds: facts?.overdueSeconds,
    oldestTransactionAgeSeconds: oldestTransactionSeconds ?? 0,
    relaysAlive,
  }
}

function countEvents(
  { heldRows, retried, estimates, inFlight: inFlightOfRelays }: OutboxVitals,
  counted: CountedEvents,
): Record<Exclude<BacklogState, 'retrying' | 'held'>, number> {
  const counts = summarize(counted, [])
  // The estimate of a set includes its retrying and held rows, which their own indexes count more exactly.
  const estimated = ({ count, more }: Count, estimate: number, others: number): number =>
    more ? Math.max(count, whole({ rows: lookedAtForBacklog, estimate }) - others) : count
  const seen = counts.ready.count + counts.blocked.count
  const open = estimated({ ...counts.pending, count: seen }, estimates.unpublished, whole(retried) + whole(heldRows))
  // The counted keys are a random sample, so their share of blocked events stands for all.
  const blocked = seen === 0 ? 0 : Math.round((open * counts.blocked.count) / seen)
  const inFlight = Math.min(inFlightOfRelays, open - blocked)
  return {
    ready: open - blocked - inFlight,
    scheduled: estimated(counts.scheduled, estimates.waiting, whole(retried)),
    blocked,
    in_flight: inFlight,
    failed: estimated(counts.failed, estimates.ended, whole(heldRows)),
  }
}

/** The number of events: the counted ones, or the planner's estimate when the count reached its limit. */
function whole(sampled: Sampled): number {
  return sampled.rows < lookedAtForBacklog ? sampled.rows : Math.round(Math.max(sampled.rows, sampled.estimate))
}

function lanesOf(stops: Stops): number {
  return stops.rows === 0 ? 0 : Math.round((stops.lanes * whole(stops)) / stops.rows)
}
