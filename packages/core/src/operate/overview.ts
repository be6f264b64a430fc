import { OutboxError } from '../contract/errors.ts'
import type { EventKind } from '../contract/handler-set.ts'
import { compareIds } from '../contract/lane.ts'
import { optionProblems, refuseProblems } from '../contract/option-table.ts'
import { messagesAtBroker } from '../contract/receiver-fault.ts'
import type { SqlSession } from '../contract/sql-client.ts'
import { damageType } from '../contract/vocabulary.ts'
import type { Names } from '../storage/names.ts'
import type { CountedRow } from '../storage/operate/count-events.ts'
import { type EventFacts, eventFactsStatement } from '../storage/operate/event-facts.ts'
import { listRelaysStatement, type RelayFacts } from '../storage/operate/list-relays.ts'
import {
  databaseNameStatement,
  type KeptRows,
  keptRowsStatement,
  type Milestones,
  milestonesStatement,
  newestKindsStatement,
  type SightedTopic,
  sightTopicsStatement,
  type TableLock,
  tableLockStatement,
} from '../storage/operate/verdict-facts.ts'
import { type BlockedKeys, readBlockedKeys, stoppedLanesStatement } from '../storage/operate/stopped-lanes.ts'
import { type Counts, type CountsOptions, countsTable, defaultLimit, readCounts, summarize } from './counts.ts'
import { queryFacts, withReading } from './reading.ts'
import { listSchemas, readVocabulary } from './schemas.ts'
import type { ReadingParts } from './session.ts'
import { rowsIn, sightedRows, unreadableRows, type VerdictFacts } from './verdict/facts.ts'
import { maySkipAll } from './verdict/handlers.ts'
import { lockPhrases } from './verdict/phrases.ts'
import { mayComeFromLock } from './verdict/stopped-flow.ts'
import { decideVerdict, type Verdict } from './verdict/verdict.ts'

/** An outbox at one moment. */
export interface Overview {
  /** That moment, in ms since 1970 by the clock of the database. */
  readonly atMs: number
  /** Whether the schema is the inbox of a consumer. Its relays are then the replicas. */
  readonly isInbox: boolean
  readonly verdict: Verdict
  readonly counts: Counts
  /** The first 10 blocked keys, and all pauses. */
  readonly blocked: BlockedKeys
  /** Live relays. */
  readonly relays: readonly RelayFacts[]
  /** Only for an inbox: about how many messages wait at the broker. Null if no replica knows. */
  readonly atBroker?: number | null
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
    if (error instanceof OutboxError && error.code === 'SCHEMA_MISSING') throw await withInboxes(parts, options, error)
    if (!(error instanceof OutboxError && error.code === 'STATEMENT_TIMEOUT')) throw error
    const [lock] = await withReading(parts, options, (session) =>
      queryFacts<TableLock>(session, tableLockStatement(parts.names)),
    )
    if (lock === undefined) throw error
    const { error: what, action } = lockPhrases(lock)
    throw new OutboxError('STATEMENT_TIMEOUT', `Cannot read the outbox. ${what} ${action}`, { cause: error })
  }
}

/** The database of a consumer may have no outbox, and then needs none. */
async function withInboxes(parts: ReadingParts, options: CountsOptions, error: OutboxError): Promise<OutboxError> {
  const found = await withReading(parts, options, (session) => listSchemas(session, ['inbox_*']))
  const inboxes = found.flatMap(({ schema, isInbox }) => (isInbox && schema !== parts.names.schema ? schema : []))
  if (inboxes.length === 0) return error
  const other = `To see the inbox of a consumer instead, name its schema: ${inboxes.slice(0, 10).join(', ')}.`
  return new OutboxError('SCHEMA_MISSING', `${error.message} ${other}`, { cause: error.cause })
}

async function read(session: SqlSession, names: Names, options: CountsOptions): Promise<Overview> {
  const [milestones] = (await queryFacts<Milestones>(session, milestonesStatement(names))) as [Milestones]
  const relays = (await queryFacts<RelayFacts>(session, listRelaysStatement(names))).filter(({ live }) => live)
  const terms = await readVocabulary(session, names)
  const [counted, published, skipped] = await readCounts(session, names, terms, options)
  const newest = maySkipAll(relays, skipped ?? [])
    ? await queryFacts<EventKind>(session, newestKindsStatement(names))
    : undefined
  const searched = sightedPerCounted * (options.limit ?? defaultLimit)
  const sighted = counted.more.inLine
    ? await queryFacts<SightedTopic>(session, sightTopicsStatement(names, searched))
    : []
  const blocked = readBlockedKeys((await session.run(stoppedLanesStatement(names)(null, listedKeys))).rows)
  const failed = await lastExample(session, names, rowsIn(counted, 'failed'))
  const facts: VerdictFacts = {
    ...milestones,
    terms,
    counted,
    sighted,
    blocked,
    relays,
    failed,
    ...(await readKept(session, names, unreadableRows(counted))),
    skipped,
    newest,
  }
  const first = decideVerdict(facts)
  // Reading all locks delays a busy server, so they are read only for a problem that one could explain.
  const [lock] = first.problems.some(mayComeFromLock)
    ? await queryFacts<TableLock>(session, tableLockStatement(names))
    : []
  const verdict = lock === undefined ? first : decideVerdict({ ...facts, lock })
  // A sighted topic is listed with the age of its oldest event.
  const rows = [...counted.rows, ...sightedRows(facts).map((row) => ({ ...row, count: 0 }))]
  const counts = summarize({ ...counted, rows }, published, skipped)
  return {
    atMs: facts.nowMs,
    isInbox: terms.isInbox,
    verdict,
    counts,
    blocked,
    relays,
    ...(terms.isInbox && { atBroker: messagesAtBroker(relays) ?? null }),
  }
}

async function readKept(
  session: SqlSession,
  names: Names,
  rows: readonly CountedRow[],
): Promise<Pick<VerdictFacts, 'unreadable' | 'damage'>> {
  const latest = await lastExample(session, names, rows)
  if (latest === undefined) return {}
  // The example of the counts may be older than what the statement reaches.
  const kinds = [
    ...(await queryFacts<KeptRows>(session, keptRowsStatement(names))),
    { isDamage: latest.type === damageType, count: 1, latest },
  ]
  return {
    unreadable: kinds.findLast(({ isDamage }) => !isDamage)?.latest,
    damage: kinds.find(({ isDamage }) => isDamage),
  }
}

async function lastExample(
  session: SqlSession,
  names: Names,
  rows: readonly CountedRow[],
): Promise<EventFacts | undefined> {
  const id = rows
    .map(({ example }) => example)
    .toSorted(compareIds)
    .at(-1)
  return id === undefined ? undefined : (await queryFacts<EventFacts>(session, eventFactsStatement(names, { id })))[0]
}

export async function databaseName(parts: ReadingParts): Promise<string> {
  return withReading(parts, {}, async (session) => (await session.run(databaseNameStatement)).rows[0]?.[0] as string)
}
