import type { SqlSession } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { queryFacts } from './event-facts.sql.ts'
import { expiredInInboxStatement, expiredInOutboxStatement, recordsPurgesStatement } from './expired.sql.ts'

interface AskedHistory {
  readonly isInbox: boolean
  readonly from?: Date | undefined
  readonly topic?: string | undefined
}

/** Says that a part of the events since `from` has expired, or may have. Returns undefined if the table still has all of them. */
export async function expiredSentence(
  session: SqlSession,
  names: Names,
  { isInbox, from, topic }: AskedHistory,
): Promise<string | undefined> {
  if (isInbox && (await queryFacts<boolean>(session, recordsPurgesStatement(names)))[0] !== true) return undefined
  const statement = isInbox ? expiredInInboxStatement(names, topic ?? null) : expiredInOutboxStatement(names)
  const [untilMs] = await queryFacts<number>(session, statement)
  if (untilMs === undefined || untilMs < (from?.getTime() ?? -Infinity)) return undefined
  const until = new Date(untilMs).toISOString()
  return isInbox
    ? `The inbox has deleted events that were handled until ${until}, because their retention had expired.`
    : `The outbox has no event that was published before ${until}. It may have deleted older events after their retention expired.`
}
