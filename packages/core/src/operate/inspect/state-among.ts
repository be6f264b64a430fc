import { stateOfRow } from '../../postgres/schema/rows.sql.ts'
import type { EventFacts } from './event-facts.sql.ts'

const isRetrying = ({ status, availableAtMs }: EventFacts): boolean => status === 'pending' && availableAtMs !== null

/** The state of an event. For a pending event it says why the event waits, as far as the other rows of its table show that. Pure. */
export function stateAmong(
  row: EventFacts,
  others: readonly EventFacts[],
): EventFacts['status'] | 'skipped' | 'blocked' | 'retrying' {
  if (row.status !== 'pending') return stateOfRow(row)
  if (isRetrying(row)) return 'retrying'
  const earlier = others.filter(({ lane, id }) => lane === row.lane && BigInt(id) < BigInt(row.id))
  return row.paused === true || earlier.some((each) => each.status === 'held' || isRetrying(each))
    ? 'blocked'
    : 'pending'
}
