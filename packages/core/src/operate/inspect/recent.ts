import {
  fillDefaults,
  numberOption,
  optionProblems,
  refuseProblems,
  required,
  type TableOf,
} from '../../kit/option-table.ts'
import { countHistoryStatement, countRecentStatement, type History, readRecent } from './count-history.sql.ts'
import { queryFacts } from './event-facts.sql.ts'
import type { Count } from './counts.ts'
import { type ReadingOptions, readingTable, withReading } from '../reading.ts'
import type { ReadingParts } from '../session.ts'

export interface RecentOptions extends ReadingOptions {
  /** How far back events are counted, in milliseconds, from 100 ms to 1 hour. Default: 10 seconds. */
  readonly windowMs?: number
}

/** Changes within a window that ends now. With `more` the number is a minimum: at most 20,000 of each are counted. */
export interface Recent {
  readonly windowMs: number
  /** Written events, by the start of their transactions. */
  readonly enqueued: Count
  readonly published: Count
  /** Events that became failed or held. */
  readonly failed: Count
}

export const recentTable: TableOf<RecentOptions> = {
  ...readingTable,
  windowMs: { ...numberOption({ min: 100, max: 3_600_000, integer: false }), default: 10_000 },
}

export async function recent(parts: ReadingParts, options: RecentOptions): Promise<Recent> {
  refuseProblems('recent', optionProblems(options, recentTable))
  const { windowMs } = fillDefaults(options, recentTable)
  return withReading(parts, options, async (session) => {
    const { rows } = await session.run(countRecentStatement(parts.names)(windowMs))
    return { windowMs, ...readRecent(rows) }
  })
}

/** A period, in ms since 1970 by the clock of the database. */
export interface HistoryOptions extends ReadingOptions {
  /** The start of the period, inclusive, in milliseconds since 1970. */
  readonly fromMs: number
  /** The end of the period, exclusive, in milliseconds since 1970. */
  readonly toMs: number
}

export async function history(parts: ReadingParts, options: HistoryOptions): Promise<History> {
  const rule = required(numberOption({ min: 0, max: 8.64e15, integer: false }))
  refuseProblems('history', optionProblems(options, { ...readingTable, fromMs: rule, toMs: rule }))
  const statement = countHistoryStatement(parts.names, options.fromMs, options.toMs)
  return withReading(parts, options, async (session) => {
    const [read] = (await queryFacts<History>(session, statement)) as [History]
    return read
  })
}
