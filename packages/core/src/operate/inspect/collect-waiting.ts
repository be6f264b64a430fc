import type { SqlSession } from '../../contract/sql-client.ts'
import { collectIds, type Search } from './collect.ts'
import { queryFacts } from './event-facts.sql.ts'
import { listRelaysStatement, type RelayFacts } from './list-relays.sql.ts'

/**
 * Finds the events of a filter that wait for a time. The row of an event that is retried without counting attempts does not show that it
 * waits, so such an event is found among those that the relays report.
 */
export async function collectWaiting(session: SqlSession, search: Search): Promise<BigInt64Array> {
  const { filter, names } = search
  const criteria = { ...filter.criteria, only: [...filter.criteria.only, 'waiting' as const] }
  const waiting = await collectIds(session, { ...search, filter: { ...filter, criteria } })
  const relays = await queryFacts<RelayFacts>(session, listRelaysStatement(names))
  const values = relays.flatMap(({ live, state }) => (live ? (state.uncounted ?? []) : [])).map(({ id }) => id)
  if (values.length === 0) return waiting
  const given = filter.given ?? { column: 'id', values }
  const matching = await collectIds(session, { ...search, filter: { ...filter, given }, onScanned: () => undefined })
  return BigInt64Array.from(new Set([...waiting, ...matching.filter((id) => values.includes(String(id)))])).sort()
}
