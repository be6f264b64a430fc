import type { SqlSession } from '../../../contract/sql-client.ts'
import { queryFacts } from '../../inspect/event-facts.sql.ts'
import { askEnd } from '../../verify/read-ends.ts'
import type { Backfill } from '../backfill-parts.ts'
import { type Copy, openNewestEventsStatement } from './copies.sql.ts'
import { pagesOf } from './copies.ts'
import { fatesStatement, pastStatement } from './past.sql.ts'

/** What an inbox knows about the effects of a topic. `pastStatement` explains both. */
export interface Past {
  readonly unknownUntil: string
  readonly waiting: readonly (readonly [key: string, type: string | null])[]
}

/** Resolves with undefined if no event of the topic has ever taken effect. */
export async function readPast(tx: SqlSession, { inbox, topic }: Backfill): Promise<Past | undefined> {
  return (await queryFacts<Past>(tx, pastStatement(inbox.names, topic)))[0]
}

/** It asks on a connection of its own, which still sees the rows that the backfill's transaction has locked and deleted. */
export async function fatesOf(
  { inbox, topic }: Backfill,
  events: readonly Copy[],
  until = '-infinity',
): Promise<unknown[]> {
  return (await askEnd(inbox, fatesStatement(inbox.names, topic, until, events))).map(([fate]) => fate)
}

/**
 * Returns a function that tells for each copy whether it repeats the past. A row of a query does, unless an event of its key and
 * type has not taken effect yet, because the row replaces that event.
 */
export async function repeatsIn(
  snapshot: SqlSession,
  backfill: Backfill,
  { unknownUntil, waiting }: Past,
): Promise<(page: readonly Copy[]) => Promise<boolean[]>> {
  const { outbox, topic, query } = backfill
  if (query === undefined)
    return async (page) => (await fatesOf(backfill, page, unknownUntil)).map((fate) => fate === 'again')
  const fresh = new Set(waiting.map((pair) => JSON.stringify(pair)))
  for await (const page of pagesOf(snapshot, topic, openNewestEventsStatement(outbox.names, topic))) {
    const fates = await fatesOf(backfill, page, unknownUntil)
    for (const { key, type } of page.filter((_, at) => fates[at] === 'first')) fresh.add(JSON.stringify([key, type]))
  }
  return async (page) => page.map(({ key, type }) => !fresh.has(JSON.stringify([key, type])))
}
