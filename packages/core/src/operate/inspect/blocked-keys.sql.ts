import { waitReasons } from '../../contract/handler-set.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { RowSource } from '../../postgres/schema/rows.sql.ts'
import { uncountedIdsSql, waitsForSql } from '../../postgres/schema/waits.sql.ts'

// This file decides when a key is blocked. The counts, the lists, `why` and the metrics all build their statements from these fragments,
// so that they agree. Each fragment is about the pending or held event `e`.

/** Whether a topic or a key of the event is paused. */
export function isPausedSql(names: Names): string {
  const holds = names.table('holds')
  return `(e.topic in (select topic from ${holds}) or e.lane in (select lane from ${holds})) is true`
}

/** Whether the event has failed, so that it is held or retrying. A retry without a counted attempt is known only from a heartbeat. */
export function hasFailedSql(names: Names): string {
  return `(e.status = 'held' or e.available_at is not null or e.id = any(${uncountedIdsSql(names)}))`
}

/** Why the event itself cannot run, and so stops its key: `held`, `retrying`, `paused`, a `WaitsFor`, or null. */
export function stopSql(names: Names, source: RowSource): string {
  return `case when e.status = 'held' then 'held' when ${hasFailedSql(names)} then 'retrying'
    when ${isPausedSql(names)} then 'paused' else ${waitsForSql(names, source)} end`
}

/** Returns a result of `stopSql` if it is a `WaitsFor`, and otherwise null. */
export const asWaitSql = (stop: string): string =>
  `(case when ${stop} = any('{${waitReasons.join()}}') then ${stop} end)`

/** How a pending event waits. `blocked` means that it cannot run, although it has not failed itself. */
export type PendingState = 'ready' | 'retrying' | 'blocked'

/** The `PendingState` of an event, from its own `stopSql`, and from whether an earlier event stops its key. */
export function pendingStateSql(stop: string, isBehind: string): string {
  return `case coalesce(${stop}, case when not ${isBehind} then 'ready' end) when 'ready' then 'ready' when 'retrying' then 'retrying' else 'blocked' end`
}

/** The same for a statement that has not read the earlier events of the key. It reads the first of them: one entry of the index `lane`. */
export function stateOfPendingSql(names: Names, source: RowSource): string {
  const stop = stopSql(names, source)
  const isBehind = `(select ${stop} is not null from (select * from ${names.table('events')} head
      where head.status in ('pending', 'held') and head.lane >= e.lane order by head.lane, head.id limit 1) e)`
  return pendingStateSql(stop, isBehind)
}

/** Paused topics and lanes: one row with a list of each, or null. A fragment of other statements. */
export function holdsSql(names: Names): string {
  return `select array_agg(topic) filter (where topic is not null) topics, array_agg(lane) filter (where lane is not null) lanes from ${names.table('holds')}`
}
