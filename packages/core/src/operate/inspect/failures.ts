import {
  fillDefaults,
  numberOption,
  optionProblems,
  refuseProblems,
  type TableOf,
  textOption,
} from '../../kit/option-table.ts'
import type { UncountedTries } from '../../contract/relay-state.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import { compareIds } from '../../postgres/schema/lane.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { RowSource } from '../../postgres/schema/rows.sql.ts'
import { queryFacts } from './event-facts.sql.ts'
import {
  type FailedRow,
  failedRowsStatement,
  type GroupDetails,
  groupDetailsStatement,
  maxGrouped,
  readFailedRows,
} from './failure-groups.sql.ts'
import { fingerprintsOf } from './group-errors.ts'
import { type ReadingOptions, readingTable, withReading } from '../reading.ts'
import { readVocabulary } from '../schemas.ts'
import type { OperatorParts } from '../session.ts'

/** Events that failed for what looks like the same cause. */
export interface FailureGroup {
  /** Identifies the group by its outermost message and its innermost cause, without the values that differ between events. It stays valid while other groups change. */
  readonly fingerprint: string
  readonly outcome: string | null
  /** The latest error of the group, complete. */
  readonly example: string | null
  /** How many different errors the group has, by those two parts. They differ only in what looks like values. */
  readonly texts: number
  /** Up to three errors of the group that differ from `example`, each shortened to those two parts. */
  readonly otherTexts: readonly string[]
  readonly failed: number
  /** How many of them are held. */
  readonly held: number
  readonly topics: readonly string[]
  readonly firstFailedAtMs: number
  readonly lastFailedAtMs: number
  /** The event that failed last, by its id. */
  readonly lastId: string
}

export interface FailureGroups {
  /** The 100 largest groups, the largest first. */
  readonly groups: readonly FailureGroup[]
  /** How many further groups were found, and how many events they have. */
  readonly unlisted: { readonly groups: number; readonly events: number }
  /** Events that relays retry without counting attempts, the longest first. */
  readonly uncounted: readonly UncountedTries[]
  /** Whether there may be more failed events than were read. */
  readonly isCut: boolean
  /** Whether `groups` lacks any failed event, because `isCut` is true or there are unlisted groups. */
  readonly more: boolean
}

export interface FailuresOptions extends ReadingOptions {
  /** Includes only the events of this topic. Default: all topics. */
  readonly topic?: string
  /**
   * How many of the most recent failed events are read, up to 100,000. As many held events and unreadable messages are read too.
   * Default: 10,000.
   */
  readonly limit?: number
}

export const failuresTable: TableOf<FailuresOptions, 'topic'> = {
  ...readingTable,
  topic: textOption({ maxBytes: 255 }),
  limit: { ...numberOption({ min: 1, max: maxGrouped }), default: 10_000 },
}

export async function failures(parts: OperatorParts, options: FailuresOptions): Promise<FailureGroups> {
  refuseProblems('failures', optionProblems(options, failuresTable))
  const { topic = null, limit } = fillDefaults(options, failuresTable)
  return withReading(parts, options, async (session) => {
    const statement = failedRowsStatement(parts.names, await readVocabulary(session, parts.names))
    const { events, isCut } = readFailedRows((await session.run(statement(topic, limit))).rows)
    const fingerprints = fingerprintsOf(events.map(({ cause }) => cause))
    const all = [...Map.groupBy(events, (_, index) => fingerprints[index] as string)]
    all.sort(([one, ofOne], [other, ofOther]) => ofOther.length - ofOne.length || (one < other ? -1 : 1))
    const listed = all.slice(0, mostGroups).map(([fingerprint, members]) => summaryOf(fingerprint, members))
    const ids = listed.map(({ lastId }) => lastId)
    const [details] = (await queryFacts<GroupDetails>(session, groupDetailsStatement(parts.names, topic, ids))) as [
      GroupDetails,
    ]
    const groups = listed.map((group) => ({ ...group, example: null, outcome: null, ...details.latest[group.lastId] }))
    const unlisted = {
      groups: all.length - listed.length,
      events: all.slice(mostGroups).flatMap(([, members]) => members).length,
    }
    return { groups, unlisted, uncounted: details.uncounted, isCut, more: isCut || unlisted.groups > 0 }
  })
}

const mostGroups = 100

function summaryOf(fingerprint: string, members: readonly FailedRow[]): Omit<FailureGroup, 'example' | 'outcome'> {
  const sorted = members.toSorted((a, b) => b.failedAtMs - a.failedAtMs || compareIds(b.id, a.id))
  const [latest, earliest] = [sorted[0], sorted.at(-1)] as [FailedRow, FailedRow]
  const texts = new Set(sorted.map(({ cause }) => cause))
  return {
    fingerprint,
    texts: texts.size,
    otherTexts: [...texts].slice(1, 4),
    failed: members.length,
    held: members.filter(({ isHeld }) => isHeld).length,
    topics: [...new Set(members.map(({ topic }) => topic))].sort().slice(0, 10),
    firstFailedAtMs: Math.floor(earliest.failedAtMs),
    lastFailedAtMs: Math.floor(latest.failedAtMs),
    lastId: latest.id,
  }
}

/** A health check reads only this many failures to find the group of one of them. */
const comparedRows = 1000

/** Returns the fingerprints of these errors among the latest failures. */
export async function groupsOfCauses(
  session: SqlSession,
  names: Names,
  source: RowSource,
  causes: readonly string[],
): Promise<string[]> {
  const { events } = readFailedRows((await session.run(failedRowsStatement(names, source)(null, comparedRows))).rows)
  const latest = events.map(({ cause }) => cause)
  const all = [...latest, ...causes.filter((cause) => !latest.includes(cause))]
  const fingerprints = fingerprintsOf(all)
  return causes.map((cause) => fingerprints[all.indexOf(cause)] as string)
}
