import type { SqlSession } from '../../../contract/sql-client.ts'
import { named } from '../../../kit/wording.ts'
import { queryFacts } from '../../inspect/event-facts.sql.ts'
import type { Backfill } from '../backfill-parts.ts'
import type { Copy } from '../read/copies.sql.ts'
import { columnsOf, sameKeys } from '../read/query-rows.ts'
import { refuse } from '../refuse.ts'
import { type LiveEvents, liveEventsStatement } from './compare-query.sql.ts'

/** With fewer live keys, a query can rightly have none of them, because their rows may have been deleted. */
const enoughLiveKeys = 20

/**
 * Finds what the newest events have and all rows of a query lack: their headers or their keys. No schema notices either. Pass each page
 * to `see`, and then call `end`.
 */
export async function compareWithLiveEvents(
  snapshot: SqlSession,
  { outbox, topic }: Backfill,
  query: string,
): Promise<{ see(page: readonly Copy[]): void; end(): void }> {
  const [live] = (await queryFacts<LiveEvents>(snapshot, liveEventsStatement(outbox.names, topic))) as [LiveEvents]
  if (live.headers.length > 0 && !(await columnsOf(snapshot, query)).includes('headers'))
    refuse(
      `The events of ${topic} have ${named('header', live.headers)}, but the query has no column headers.`,
      'Return them with json_build_object. If no handler reads them, add: null as headers',
    )
  const keys = new Set<unknown>(live.keys)
  let hasLiveKey = keys.size < enoughLiveKeys
  return {
    see(page) {
      hasLiveKey ||= page.some(({ key }) => keys.has(key))
    },
    end() {
      if (!hasLiveKey)
        refuse(
          `The query returns none of the ${String(keys.size)} keys of the newest events.`,
          `Check its conditions. ${sameKeys(topic)}`,
        )
    },
  }
}
