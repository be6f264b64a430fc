import type { Row, Statement } from '../../contract/sql-client.ts'
import type { ServerSettings } from '../session.ts'
import { type Names, statementName } from '../names.ts'

export interface FoundWork {
  /** All transactions before this one had ended. */
  readonly ended: string
  /** Positions of the outboxes for which a relay has something to do. */
  readonly found: ReadonlySet<number>
  /** For the outboxes with published events older than `purgeMs`, by position: the time of the oldest. */
  readonly expired: ReadonlyMap<number, string>
}

/**
 * Finds the outboxes of a database for which a relay has something to do: a pending event or a due one. With `purgeMs`
 * it also finds published events older than that.
 *
 * Parameters: $1 for each outbox the first transaction whose events may be unknown, `0` for all events, or null to leave the
 * outbox out. $2 `purgeMs`, if it is given. Locks: none. Indexes: `arrival`, `waiting` and `published`, one probe each.
 *
 * - $1 skips the index entries of published events, which an old snapshot may keep for hours.
 * - An outbox takes 0.02 ms of CPU time, and a poll of a relay 0.1 ms.
 */
export function findWorkStatement(
  outboxes: readonly Names[],
  purgeMs?: number,
): (since: readonly (string | null)[]) => Statement {
  const parts = outboxes.map((names, index) => {
    const events = names.table('events')
    const place = String(index + 1)
    const purge = `
union all (select ${place}, published_at::text from ${events}
  where ($1::text[])[${place}] is not null and status = 'published' and published_at < now() - $2::float8 * interval '1 ms' order by published_at limit 1)`
    return `select ${place}, null where ($1::text[])[${place}] is not null and (
  exists (select from ${events} where (status = 'pending') is true and available_at is null and xid >= (($1::text[])[${place}])::xid8)
  or exists (select from ${events} where available_at is not null and available_at <= clock_timestamp()))${purgeMs === undefined ? '' : purge}`
  })
  const text = ['select 0, pg_snapshot_xmin(pg_current_snapshot())::text', ...parts].join('\nunion all ')
  const name = statementName('work', text)
  return (since) => ({ name, text, values: purgeMs === undefined ? [since] : [since, purgeMs] })
}

export function readFoundWork(rows: readonly Row[]): FoundWork {
  const ended = rows.find(([place]) => place === '0')?.[1]
  const found = new Set<number>()
  const expired = new Map<number, string>()
  for (const [place, oldest] of rows) {
    if (oldest === null) found.add(Number(place) - 1)
    else if (place !== '0') expired.set(Number(place) - 1, oldest as string)
  }
  return { ended: ended as string, found, expired }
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
