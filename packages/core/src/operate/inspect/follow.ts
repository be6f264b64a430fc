import { isoOf, type PointInTime } from '../../contract/point-in-time.ts'
import { sleep } from '../../kit/waits.ts'
import {
  fillDefaults,
  functionOption,
  numberOption,
  objectOption,
  optionProblems,
  refuseProblems,
  type TableOf,
} from '../../kit/option-table.ts'
import type { Row, SqlSession } from '../../contract/sql-client.ts'
import { listener } from '../../kit/user-functions.ts'
import { type EventFacts, readFacts } from './event-facts.sql.ts'
import {
  type ChangeCriteria,
  changesAtOnce,
  listArrivedStatement,
  listEndedStatement,
  type Moment,
  momentStatement,
  overlapStatement,
  readMoment,
} from './list-changes.sql.ts'
import { dateRule, laneTable } from '../filter.ts'
import { type ReadingOptions, readingTable, withReading } from '../reading.ts'
import type { ReadingParts } from '../session.ts'

/** Which events are followed. Without a field it is all of them. */
export interface FollowFilter {
  readonly topic?: string
  readonly key?: string
}

export interface FollowOptions extends ReadingOptions {
  /**
   * Set this to a past time to begin with the events that were written, were published or failed since then. Default: now.
   */
  readonly since?: PointInTime
  /**
   * The time between two polls for changes, in milliseconds. Each poll runs three SQL statements. The minimum is 100.
   * Default: 1 second.
   */
  readonly intervalMs?: number
  /**
   * Called when more than 10,000 events were written between two polls. One poll cannot read them all, so some of the new
   * events are not reported.
   */
  readonly onSkipped?: () => void
  /** Aborting this signal ends the loop without an error. */
  readonly signal?: AbortSignal
}

/** A change of an event. */
export interface Change {
  /** `ready`: it was requeued, or its scheduled time has come. */
  readonly what: 'enqueued' | 'ready' | 'published' | 'failed' | 'held'
  readonly atMs: number
  /** The event in its current state. */
  readonly event: EventFacts
}

export const followTable: TableOf<FollowOptions> = {
  ...readingTable,
  since: dateRule,
  intervalMs: { ...numberOption({ min: 100, max: 3_600_000, integer: false }), default: 1000 },
  onSkipped: functionOption(),
  signal: objectOption('aborted', 'addEventListener'),
}

/** State between two polls. */
interface Memory {
  /** Where it started: nothing earlier is reported. */
  readonly start: string
  last: Moment
  /** End times after which the next poll starts. */
  readonly after: { published: string; failed: string }
  /** Recently reported changes with their times, because polls overlap. */
  readonly told: Map<string, number>
  /** When the previous poll began, by the clock of `told`. */
  lookedAt: number
}

/** Longer than polls overlap. Changes of the previous poll are always remembered. */
const rememberedMs = 60_000

export function follow(parts: ReadingParts, filter: FollowFilter, options: FollowOptions): AsyncIterable<Change> {
  refuseProblems('follow', [
    ...optionProblems(filter, { topic: laneTable.topic, key: laneTable.key }),
    ...optionProblems(options, followTable),
  ])
  return changes(parts, { topic: filter.topic ?? null, key: filter.key ?? null }, options)
}

async function* changes(
  parts: ReadingParts,
  criteria: ChangeCriteria,
  options: FollowOptions,
): AsyncGenerator<Change, void, undefined> {
  const { signal = new AbortController().signal, intervalMs, since } = fillDefaults(options, followTable)
  const from = since === undefined ? null : isoOf(since)
  let memory: Memory | undefined
  const onSkipped = listener('onSkipped', options.onSkipped)
  while (!signal.aborted) {
    const known = memory
    const look = await withReading(parts, options, async (session) => {
      const moment = readMoment((await session.run(momentStatement)).rows)
      const current = known ?? begin(moment, from)
      if (known === undefined && from === null) return { current, moment, found: [], full: false, skipped: false }
      const arrived = (
        await session.run(
          listArrivedStatement(parts.names)(
            known === undefined ? { snapshot: null, at: from } : { snapshot: known.last.snapshot, at: null },
            criteria,
          ),
        )
      ).rows
      const ended = await readEnded(session, parts, criteria, current, moment)
      const found = [...readFacts<EventFacts>(arrived).map(arrival), ...ended.found]
      return { current, moment, found, full: ended.full, skipped: arrived[0]?.[1] === 't' }
    })
    memory = look.current
    memory.last = look.moment
    if (look.skipped) onSkipped()
    yield* untold(look.found, memory)
    if (!look.full) await sleep(intervalMs, signal)
  }
}

function begin(moment: Moment, from: string | null): Memory {
  const start = from ?? moment.at
  return { start, last: moment, after: { published: start, failed: start }, told: new Map(), lookedAt: 0 }
}

/** Published and failed events, and where the next poll of them starts. */
async function readEnded(
  session: SqlSession,
  { names }: ReadingParts,
  criteria: ChangeCriteria,
  memory: Memory,
  moment: Moment,
): Promise<{ found: Change[]; full: boolean }> {
  const { rows: again } = await session.run(overlapStatement(moment.at, memory.start))
  const found: Change[] = []
  let full = false
  for (const end of ['published', 'failed'] as const) {
    const { rows } = await session.run(listEndedStatement(names, end)(memory.after[end], criteria))
    found.push(...readFacts<EventFacts>(rows).map(ending))
    const isFull = rows.length >= changesAtOnce
    memory.after[end] = String((isFull ? lastOf(rows)[1] : again[0]?.[0]) ?? memory.start)
    full ||= isFull
  }
  return { found, full }
}

function lastOf(rows: readonly Row[]): Row {
  return rows.at(-1) ?? []
}

function arrival(event: EventFacts): Change {
  const ready = event.readyAtMs > event.createdAtMs
  return { what: ready ? 'ready' : 'enqueued', atMs: ready ? event.readyAtMs : event.createdAtMs, event }
}

function ending(event: EventFacts): Change {
  const { status, publishedAtMs, failedAtMs } = event
  return status === 'published'
    ? { what: 'published', atMs: publishedAtMs ?? 0, event }
    : { what: status === 'held' ? 'held' : 'failed', atMs: failedAtMs ?? 0, event }
}

/** Changes that were not reported before, by time; remembers them. */
function untold(found: readonly Change[], memory: Memory): Change[] {
  const { told } = memory
  const now = performance.now()
  const forgotten = Math.min(now - rememberedMs, memory.lookedAt)
  memory.lookedAt = now
  for (const [name, at] of told) {
    // In the order of insertion: the first recent one ends the loop.
    if (at >= forgotten) break
    told.delete(name)
  }
  const rest = found.filter(({ what, atMs, event }) => {
    const name = `${what} ${event.id} ${String(atMs)}`
    if (told.has(name)) return false
    told.set(name, now)
    return true
  })
  return rest.sort((left, right) => left.atMs - right.atMs)
}
