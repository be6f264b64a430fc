import {
  choiceOption,
  numberOption,
  optionProblems,
  refuseProblems,
  required,
  textOption,
} from '../../kit/option-table.ts'
import { type EventFacts, queryFacts } from './event-facts.sql.ts'
import { type ListedState, listInStateStatement, searchedInState } from './list-events.sql.ts'
import { type ReadingOptions, readingTable, withReading } from '../reading.ts'
import { readVocabulary } from '../schemas.ts'
import type { ReadingParts } from '../session.ts'

/** Which events are listed. All given fields must match. */
export interface InStateOptions extends ReadingOptions {
  readonly state: ListedState
  readonly topic?: string
  readonly key?: string
  readonly type?: string
  /** Lists only events whose last error contains this text. The comparison is case-sensitive. */
  readonly cause?: string
  /** How many events to leave out because earlier pages showed them, up to 2,000. Default: 0. */
  readonly skip?: number
  /** How many events one page has, up to 1,000. Default: 50. */
  readonly limit?: number
}

/** A page of the events in one state. */
export interface EventsInState {
  readonly rows: readonly EventFacts[]
  /** Events on all pages. */
  readonly matched: number
  /** Whether more events may match, because only 2,000 rows are searched. */
  readonly more: boolean
}

const table = {
  ...readingTable,
  state: required(choiceOption('pending', 'ready', 'retrying', 'blocked', 'scheduled', 'held', 'failed')),
  topic: textOption({ maxBytes: 255 }),
  key: textOption({ maxBytes: 1024 }),
  type: textOption({ maxBytes: 255 }),
  cause: textOption({ maxBytes: 1024 }),
  skip: numberOption({ min: 0, max: searchedInState }),
  limit: numberOption({ min: 1, max: 1000 }),
}

export async function eventsInState(parts: ReadingParts, options: InStateOptions): Promise<EventsInState> {
  refuseProblems('eventsInState', optionProblems(options, table))
  const { state, topic = null, key = null, type = null, cause = null, skip = 0, limit = 50 } = options
  return withReading(parts, options, async (session) => {
    const source = await readVocabulary(session, parts.names)
    const statement = listInStateStatement(parts.names, { state, topic, key, type, cause }, skip, limit, source)
    const [page] = (await queryFacts<EventsInState>(session, statement)) as [EventsInState]
    return page
  })
}
