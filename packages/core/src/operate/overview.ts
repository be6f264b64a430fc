import { OutboxError } from '../contract/errors.ts'
import { compareIds } from '../contract/lane.ts'
import { optionProblems, refuseProblems } from '../contract/option-table.ts'
import type { SqlSession } from '../contract/sql-client.ts'
import type { Names } from '../storage/names.ts'
import { type EventFacts, eventFactsStatement } from '../storage/operate/event-facts.ts'
import { listRelaysStatement, type RelayFacts } from '../storage/operate/list-relays.ts'
import { databaseNameStatement, type Milestones, milestonesStatement } from '../storage/operate/milestones.ts'
import { type SightedTopic, sightTopicsStatement } from '../storage/operate/sight-topics.ts'
import { type BlockedKeys, readBlockedKeys, stoppedLanesStatement } from '../storage/operate/stopped-lanes.ts'
import { type TableLock, tableLockStatement } from '../storage/operate/table-lock.ts'
import { type Counts, type CountsOptions, countsTable, defaultLimit, readCounts, summarize } from './counts.ts'
import { queryFacts, withReading } from './reading.ts'
import type { ReadingParts } from './session.ts'
import { sightedRows, type VerdictFacts } from './verdict/facts.ts'
import { lockPhrases } from './verdict/phrases.ts'
import { mayComeFromLock } from './verdict/stopped-flow.ts'
import { decideVerdict, type Verdict } from './verdict/verdict.ts'

/** An outbox at one moment. */
export interface Overview {
  /** That moment, in ms since 1970 by the clock of the database. */
  readonly atMs: number
  readonly verdict: Verdict
  readonly counts: Counts
  /** The first 10 blocked keys, and all pauses. */
  readonly blocked: BlockedKeys
  /** Live relays. */
  readonly relays: readonly RelayFacts[]
}

const listedKeys = 10
/** How many rows are searched for topics at each end of a backlog, for each one that is counted. */
const sightedPerCounted = 5

/** Collects the facts about an outbox in one snapshot, and judges it. */
export async function overview(parts: ReadingParts, options: CountsOptions): Promise<Overview> {
  refuseProblems('overview', optionProblems(options, countsTable))
  try {
    return await withReading(parts, options, (session) => read(session, parts.names, options))
  } catch (error) {
    if (!(error instanceof OutboxError && error.code === 'STATEMENT_TIMEOUT')) throw error
    const [lock] = await withReading(parts, options, (session) =>
      queryFacts<TableLock>(session, tableLockStatement(parts.names)),
    )
    if (lock === undefined) throw error
    const { error: what, action } = lockPhrases(lock)
    throw new OutboxError('STATEMENT_TIMEOUT', `Cannot read the outbox. ${what} ${action}`, { cause: error })
  }
}

async function read(session: SqlSession, names: Names, options: CountsOptions): Promise<Overview> {
  const [milestones] = (await queryFacts<Milestones>(session, milestonesStatement(names))) as [Milestones]
  const relays = (await queryFacts<RelayFacts>(session, listRelaysStatement(names))).filter(({ live }) => live)
  const [counted, published] = await readCounts(session, names, options)
  const searched = sightedPerCounted * (options.limit ?? defaultLimit)
  const sighted = counted.more.inLine
    ? await queryFacts<SightedTopic>(session, sightTopicsStatement(names, searched))
    : []
  const blocked = readBlockedKeys((await session.run(stoppedLanesStatement(names)(null, listedKeys))).rows)
  const failedIds = counted.rows.filter(({ state }) => state === 'failed').map(({ example }) => example)
  const id = failedIds.toSorted(compareIds).at(-1)
  const [failed] = id === undefined ? [] : await queryFacts<EventFacts>(session, eventFactsStatement(names, { id }))
  const facts: VerdictFacts = { ...milestones, counted, sighted, blocked, relays, failed }
  const first = decideVerdict(facts)
  // Reading all locks delays a busy server, so they are read only for a problem that one could explain.
  const [lock] = first.problems.some(mayComeFromLock)
    ? await queryFacts<TableLock>(session, tableLockStatement(names))
    : []
  const verdict = lock === undefined ? first : decideVerdict({ ...facts, lock })
  // A sighted topic is listed with the age of its oldest event.
  const rows = [...counted.rows, ...sightedRows(facts).map((row) => ({ ...row, count: 0 }))]
  const counts = summarize({ ...counted, rows }, published)
  return { atMs: facts.nowMs, verdict, counts, blocked, relays }
}

export async function databaseName(parts: ReadingParts): Promise<string> {
  return withReading(parts, {}, async (session) => (await session.run(databaseNameStatement)).rows[0]?.[0] as string)
}
