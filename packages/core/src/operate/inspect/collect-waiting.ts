import { hasUnreportedTries } from '../../contract/relay-state.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import type { EventCriteria } from '../filter.sql.ts'
import { collectedRows, firstOfKeysStatement } from './collect.sql.ts'
import { collectIds, type Search } from './collect.ts'
import { queryFacts } from './event-facts.sql.ts'
import { listRelaysStatement, type RelayFacts } from './list-relays.sql.ts'

/**
 * Finds the events of a filter that wait for a time. The row of an event that is retried without counting attempts does not show that it
 * waits, so such an event is found among those that the relays report. If a report is full, the first event of any key may be one.
 */
export async function collectWaiting(session: SqlSession, search: Search): Promise<BigInt64Array> {
  const { filter, names } = search
  const collect = (further: Partial<EventCriteria>): Promise<BigInt64Array> =>
    collectIds(session, { ...search, filter: { ...filter, criteria: { ...filter.criteria, ...further } } })
  const found = new Set(await collect({ only: [...filter.criteria.only, 'waiting'] }))
  const relays = await queryFacts<RelayFacts>(session, listRelaysStatement(names))
  const states = relays.flatMap(({ live, state }) => (live ? state : []))
  if (states.some(({ uncounted = [] }) => uncounted.length > 0))
    for (const id of await collect({ pending: 'retrying' })) found.add(id)
  if (states.some(hasUnreportedTries)) {
    const ready = await collect({ pending: 'ready' })
    for (let from = 0; from < ready.length; from += collectedRows) {
      const ids = Array.from(ready.subarray(from, from + collectedRows), String)
      for (const [id] of (await session.run(firstOfKeysStatement(names, ids))).rows) found.add(BigInt(id as string))
    }
  }
  return BigInt64Array.from(found).sort()
}
