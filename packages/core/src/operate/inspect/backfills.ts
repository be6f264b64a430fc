import { type ReadingOptions, unlessItTakesLong, withReading } from '../reading.ts'
import { partsOf, type WatchedOutbox } from '../watched-outbox.ts'
import { type BackfillFacts, backfillsStatement, hasBackfillsStatement } from './backfills.sql.ts'
import { queryFacts } from './event-facts.sql.ts'

/** Lists the latest backfill of each topic of an inbox. Its cost grows with the unhandled copies, so it is no part of `overview`. */
export function listBackfills(inbox: WatchedOutbox, options: ReadingOptions): Promise<BackfillFacts[]> {
  const parts = partsOf(inbox)
  return withReading(parts, options, async (session) => {
    if ((await session.run(hasBackfillsStatement(parts.names))).rows.length === 0) return []
    const list = (counts: Parameters<typeof backfillsStatement>[1]): Promise<BackfillFacts[]> =>
      queryFacts<BackfillFacts>(session, backfillsStatement(parts.names, counts))
    return (await unlessItTakesLong(session, () => list('with counts'))) ?? list('without counts')
  })
}
