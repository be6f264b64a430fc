import type { Statement } from '../../contract/sql-client.ts'
import { type Names, statementName } from '../names.ts'
import {
  type Acknowledged,
  forgetFailuresSql,
  mayPublishSql,
  ownedSlotsSql,
  ownedSlotsValues,
  publishedSql,
  type SettleParameters,
} from './settle.ts'

/** How long this statement waits for a row that another session has locked, in ms. */
const lockTimeoutMs = 20

/**
 * Settles a batch of which every event was acknowledged.
 *
 * Parameters: $1 relay group, $2 owner, $3 and $4 slots of this batch and their epochs, $5 ids, $6 event ids, $7 requeues,
 * $8 attempts, each matched as in `settle`. Index: primary key, in id order. Locks: the rows. The answer has the columns of
 * `settle`, and no id needs more work.
 *
 * - It does not lock the rows first: to lock and then update 1,000 rows took 18.1 ms, to update them 10.2.
 * - If another session has locked a row, it fails with 55P03 and stores nothing. The relay then sends the batch to
 *   `settle`, which skips locked rows.
 * - The timeout applies to this statement only, on any session.
 * - No partial index can serve this form of the status condition. Otherwise the planner intersects the primary key with
 *   all of a partial index.
 */
export function acknowledgeStatement(
  names: Names,
  acknowledged: Acknowledged = 'kept',
): (parameters: SettleParameters) => Statement {
  const text = `with lock_timeout as materialized (select set_config('lock_timeout', '${String(lockTimeoutMs)}', true)),
owned_slots as materialized (${ownedSlotsSql(names)}),
published as (${publishedSql(names, acknowledged)}
  where (select count(*) = 1 from lock_timeout) and e.id = any(array(select unnest($5::bigint[])))
    and ((e.id, e.event_id, e.requeues, greatest(e.attempts, 0)) in (select * from unnest($5::bigint[], $6::uuid[], $7::int[], $8::int[]))) is true
    and e.status in ('pending', '')${mayPublishSql(names, acknowledged)}
  returning e.id)${forgetFailuresSql(names, acknowledged)}
select (select array_agg(id) from published), null, (select array_agg(slot) from owned_slots), $5::bigint[], null`
  const name = statementName('acknowledge', text)
  return ({ entries, ...batch }) => ({
    name,
    text,
    values: [
      ...ownedSlotsValues(batch),
      entries.map(({ id }) => id),
      entries.map(({ eventId }) => eventId),
      entries.map(({ requeues }) => requeues),
      entries.map(({ attempts }) => attempts),
    ],
  })
}
