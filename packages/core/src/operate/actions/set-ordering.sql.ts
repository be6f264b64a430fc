import type { Ordering } from '../../contract/event.ts'
import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { type AuditEntry, recordStatement } from './audit.sql.ts'

/**
 * Changes the ordering mode of the outbox, in two places. An INSERT without an ordering takes the default of the column. An
 * INSERT with an ordering and the SQL function `enqueue` read the settings.
 *
 * The statements run in one transaction, with `orderingStateStatement` between `lock` and `change`. Parameters: $1 the lock
 * timeout, or the mode. Locks: both tables, ACCESS EXCLUSIVE, so that no writer enqueues after the check.
 *
 * - Writers queue behind the locks. So it waits for the lock timeout only, and then fails with 55P03. The caller lets writers
 *   pass and tries again.
 * - It locks the settings first, like writers that serialize their keys. Their lock on the settings lasts until they have
 *   inserted their events, so none locks by one mode and inserts by the other.
 */
export function setOrderingStatements(
  names: Names,
  ordering: Ordering,
  lockTimeoutMs: number,
  audit: AuditEntry,
): { readonly lock: readonly Statement[]; readonly change: readonly Statement[] } {
  const settings = names.table('settings')
  return {
    lock: [
      { text: `select set_config('lock_timeout', $1, true)`, values: [`${String(lockTimeoutMs)}ms`] },
      { text: `lock table ${settings}, ${names.table('events')} in access exclusive mode`, values: [] },
    ],
    change: [
      { text: `alter table ${names.table('events')} alter column ordering set default '${ordering}'`, values: [] },
      { text: `update ${settings} set ordering = $1`, values: [ordering] },
      recordStatement(names, audit, 1),
    ],
  }
}

/** The mode, and what may forbid to change it. */
export interface OrderingState {
  readonly ordering: Ordering
  /** Whether no event is pending, held or scheduled. */
  readonly drained: boolean
  readonly hasPausedKeys: boolean
  /** Relay groups with a live relay, and their topics. Null is all topics. */
  readonly groups: readonly { readonly group: string; readonly topics: readonly string[] | null }[]
}

/**
 * Reads the mode, whether events are unpublished, and which relay groups are live.
 *
 * No parameters. Indexes: `lane` and `waiting`, one probe each. Locks: none.
 */
export function orderingStateStatement(names: Names): Statement {
  const events = names.table('events')
  return {
    text: `select s.ordering,
  not exists (select 1 from (select 1 from ${events} unpublished where status in ('pending', 'held') order by lane, id limit 1) e)
    and not exists (select 1 from (select 1 from ${events} waiting where available_at is not null order by available_at, id limit 1) e),
  (select jsonb_agg(jsonb_build_object('group', live.relay_group, 'topics', live.topics)) from (
    select t.relay_group, case when bool_or(t.topic is null) then null else array_agg(t.topic order by t.topic) end topics
    from ${names.table('group_topics')} t
    where exists (select 1 from ${names.table('relays')} r where r.relay_group = t.relay_group and r.expires_at > clock_timestamp())
    group by t.relay_group order by t.relay_group) live),
  exists (select from ${names.table('holds')} where lane is not null)
from ${names.table('settings')} s`,
    values: [],
  }
}

export function readOrderingState(rows: readonly Row[]): OrderingState {
  const [ordering, drained, groups, paused] = rows[0] ?? []
  return {
    ordering: ordering as Ordering,
    drained: drained === 't',
    hasPausedKeys: paused === 't',
    groups: typeof groups === 'string' ? (JSON.parse(groups) as OrderingState['groups']) : [],
  }
}
