import type { SqlSession } from '../../contract/sql-client.ts'
import { optionProblems, refuseProblems } from '../../kit/option-table.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { type ReadingOptions, readingTable, withReading } from '../reading.ts'
import type { ReadingParts } from '../session.ts'
import { queryFacts } from './event-facts.sql.ts'
import { type SearchFacts, searchFactsStatement, sharedKeyStatement } from './key-index.sql.ts'

/** Nobody notices a search through a table of this size, which has about 50,000 events of 300 bytes. */
const smallTableBytes = 32 * 1024 * 1024

/** A longer list of events is hardly ever about one key. */
const mostOfOneKey = 20_000

export async function readSearchFacts(session: SqlSession, names: Names): Promise<SearchFacts> {
  const [facts] = (await queryFacts<SearchFacts>(session, searchFactsStatement(names))) as [SearchFacts]
  return facts
}

export function needsKeyIndex({ keyIndex, tableBytes }: SearchFacts): boolean {
  return keyIndex !== 'usable' && tableBytes > smallTableBytes
}

export async function findsKeysQuickly(parts: ReadingParts, options: ReadingOptions): Promise<boolean> {
  refuseProblems('isKeySearchQuick', optionProblems(options, readingTable))
  return !needsKeyIndex(await withReading(parts, options, (session) => readSearchFacts(session, parts.names)))
}

/** Returns the key of these events, if they have only one and the key index can find what was published behind them. */
export async function indexedKeyOf(
  session: SqlSession,
  names: Names,
  ids: ArrayLike<string | bigint>,
): Promise<string | undefined> {
  if (ids.length > mostOfOneKey || (await readSearchFacts(session, names)).keyIndex !== 'usable') return undefined
  return (await queryFacts<string>(session, sharedKeyStatement(names, Array.from(ids, String))))[0]
}
