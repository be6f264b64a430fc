import { optionProblems, refuseProblems } from '../contract/option-table.ts'
import type { Statement } from '../contract/sql-client.ts'
import { type EventFacts, eventFactsStatement, readFacts } from '../storage/operate/event-facts.ts'
import { listRelaysStatement, type RelayFacts } from '../storage/operate/list-relays.ts'
import { databaseNameStatement, type Milestones, milestonesStatement } from '../storage/operate/milestones.ts'
import { type BlockedKeys, readBlockedKeys, stoppedLanesStatement } from '../storage/operate/stopped-lanes.ts'
import { compareIds } from '../contract/lane.ts'
import { type Counts, type CountsOptions, countsTable, readCounts } from './counts.ts'
import { withReading } from './reading.ts'
import type { ReadingParts } from './session.ts'
import { decideVerdict, type Verdict } from './verdict.ts'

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

/** Collects the facts about an outbox in one snapshot, and judges it. */
export async function overview(parts: ReadingParts, options: CountsOptions): Promise<Overview> {
  refuseProblems('overview', optionProblems(options, countsTable))
  const { names } = parts
  return withReading(parts, options, async (session) => {
    const all = async <T>(statement: Statement): Promise<T[]> => readFacts<T>((await session.run(statement)).rows)
    const [milestones] = (await all<Milestones>(milestonesStatement(names))) as [Milestones]
    const relays = (await all<RelayFacts>(listRelaysStatement(names))).filter(({ live }) => live)
    const { counts, counted } = await readCounts(session, names, options)
    const blocked = readBlockedKeys((await session.run(stoppedLanesStatement(names)(null, listedKeys))).rows)
    const failedIds = counted.rows.filter(({ state }) => state === 'failed').map(({ example }) => example)
    const id = failedIds.toSorted(compareIds).at(-1)
    const [failed] = id === undefined ? [] : await all<EventFacts>(eventFactsStatement(names, { id }))
    const verdict = decideVerdict({ ...milestones, counted, blocked, relays, failed })
    return { atMs: milestones.nowMs, verdict, counts, blocked, relays }
  })
}

export async function databaseName(parts: ReadingParts): Promise<string> {
  return withReading(parts, {}, async (session) => (await session.run(databaseNameStatement)).rows[0]?.[0] as string)
}
