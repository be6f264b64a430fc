import {
  fillDefaults,
  numberOption,
  optionProblems,
  refuseProblems,
  type TableOf,
  textOption,
} from '../../kit/option-table.ts'
import { type FailureGroups, failureGroupsStatement, maxGrouped, readFailureGroups } from './failure-groups.sql.ts'
import { type ReadingOptions, readingTable, withReading } from '../reading.ts'
import { readVocabulary } from '../schemas.ts'
import type { OperatorParts } from '../session.ts'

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
    const statement = failureGroupsStatement(parts.names, await readVocabulary(session, parts.names))
    return readFailureGroups((await session.run(statement(topic, limit))).rows)
  })
}
