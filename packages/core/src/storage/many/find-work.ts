import type { Row, Statement } from '../../contract/sql-client.ts'
import type { ServerSettings } from '../session.ts'
import { type Names, statementName } from '../names.ts'
import { dueFromSql } from '../relay/due.ts'
import { entriesReadSql } from '../relay/read-keys.ts'

/** The part of an outbox that a search reads. */
export interface SearchRange {
  /** The search reads the events of this transaction and of later ones. `0` stands for all events. */
  readonly from: string
  /** These transactions were running during the last search, so their events are read once they have committed. */
  readonly running: readonly string[]
  /** How far the search looks back for due events. Undefined is without a limit. */
  readonly dueWithinMs?: number | undefined
}

/** What a search found in one outbox. */
export interface FoundWork {
  /** The `xmax` and the running transactions of the search's snapshot. */
  readonly xmax: string
  readonly running: readonly string[]
  /** The first transaction that has a pending event. */
  readonly firstPending: string | undefined
  readonly hasDue: boolean
  /** How many index entries the search for a due event has read. */
  readonly passedDue: number
  /** The time of the oldest published event, if that is older than `purgeMs`. */
  readonly expired: string | undefined
}

/**
 * Finds the outboxes of a database for which a relay has something to do: a pending event or a due one. With `purgeMs`
 * it also finds published events older than that.
 *
 * Parameters: $1 `from` of each outbox, or null to leave the outbox out, $2 `running` of all outboxes, $3 `dueWithinMs` of each
 * outbox, $4 `purgeMs`, if it is given. Locks: none. Indexes: two probes of `arrival`, and one each of `waiting` and `published`.
 *
 * - $1 and $3 skip the index entries of published events, which an old snapshot may keep for hours. The `xmin` of the last
 *   snapshot cannot replace $1 and $2, because one long transaction keeps it from moving.
 * - The upper end skips the rows of a running import. A search of all events has none, because the rows of a restored
 *   database have transaction ids that this server has yet to give.
 */
export function findWorkStatement(
  outboxes: readonly Names[],
  purgeMs?: number,
): (ranges: readonly (SearchRange | undefined)[]) => Statement {
  const parts = outboxes.map((names, index) => {
    const events = names.table('events')
    const place = String(index + 1)
    const from = `($1::text[])[${place}]`
    const below = `case ${from} when '0' then '18446744073709551615' else pg_snapshot_xmax(pg_current_snapshot()) end`
    const firstPending = (condition: string): string =>
      `(select xid from ${events} where (status = 'pending') is true and available_at is null and ${condition} order by xid limit 1)`
    const expired = `(select published_at from ${events}
    where status = 'published' and published_at < now() - $4::float8 * interval '1 ms' order by published_at limit 1)`
    return `select ${place}, least(
  ${firstPending(`xid >= (${from})::xid8 and xid < ${below}`)},
  ${firstPending('xid = any((select xids from committed)::xid8[])')})::text,
  ${entriesReadSql(names, 'waiting')},
  (select true from ${events} where available_at <= now() and ${dueFromSql(`($3::float8[])[${place}]`)} order by available_at, id limit 1),
  ${entriesReadSql(names, 'waiting')}, ${purgeMs === undefined ? 'null' : expired}::text
where ${from} is not null`
  })
  const text = `with committed as materialized (select array(select xid from unnest($2::text[]::xid8[]) xid
  where case when pg_visible_in_snapshot(xid, pg_current_snapshot()) then pg_xact_status(xid) is distinct from 'aborted' end) xids)
${['select 0, pg_current_snapshot()::text, 0::bigint, false, 0::bigint, null::text', ...parts].join('\nunion all ')}`
  const name = statementName('work', text)
  return (ranges) => ({
    name,
    text,
    values: [
      ranges.map((range) => range?.from ?? null),
      [...new Set(ranges.flatMap((range) => range?.running ?? []))],
      ranges.map((range) => range?.dueWithinMs ?? null),
      ...(purgeMs === undefined ? [] : [purgeMs]),
    ],
  })
}

/** Returns the result of each outbox that was searched, by its position. */
export function readFoundWork(rows: readonly Row[]): ReadonlyMap<number, FoundWork> {
  const snapshot = rows.find(([place]) => place === '0')?.[1] as string
  const [, xmax = '0', ...running] = snapshot.match(/\d+/g) ?? []
  const found = new Map<number, FoundWork>()
  for (const [place, firstPending, entriesBefore, hasDue, entriesAfter, expired] of rows) {
    if (place === '0') continue
    found.set(Number(place) - 1, {
      xmax,
      running,
      firstPending: (firstPending ?? undefined) as string | undefined,
      hasDue: hasDue === 't',
      passedDue: Number(entriesAfter) - Number(entriesBefore),
      expired: (expired ?? undefined) as string | undefined,
    })
  }
  return found
}

/**
 * For the session that looks for work.
 *
 * - It must not plan again each time. A plan made for new tables, which are small, would read them whole once they have grown.
 * - With parallel workers, a search in 100 outboxes took 17 ms of CPU time instead of 1.
 */
export const workSettings: ServerSettings = {
  plan_cache_mode: 'force_generic_plan',
  enable_seqscan: 'off',
  jit: 'off',
  max_parallel_workers_per_gather: '0',
}
