import type { Row, Statement } from '../../contract/sql-client.ts'
import { type KnownAnswer, unlessKnownSql } from '../../postgres/connection/known-answers.sql.ts'
import type { ServerSettings } from '../../postgres/connection/session.sql.ts'
import { type Names, statementName } from '../../postgres/schema/names.ts'
import { entriesReadSql } from '../read/read-keys.sql.ts'
import { databaseSql } from '../read/server-name.sql.ts'

/** The part of an outbox that a search reads. */
export interface SearchRange {
  /** The search reads the events of this transaction and of later ones. `0` stands for all events. */
  readonly from: string
  /** These transactions were running during the last search. If one has committed since, the search begins there. */
  readonly running: readonly string[]
  /** How far the search looks back for due events. Undefined is without a limit. */
  readonly dueWithinMs?: number | undefined
}

/** What a search found in one outbox. */
export interface FoundWork {
  /** This name changes with a failover or a crash of the server. */
  readonly database: string | undefined
  /** The `xmax` and the running transactions of the search's snapshot. */
  readonly xmax: string
  readonly running: readonly string[]
  /** The first transaction that has a pending event. */
  readonly firstPending: string | undefined
  readonly hasDue: boolean
  /** How many index entries the search for a due event has read. It is 0 unless the search is thorough. */
  readonly passedDue: number
  /** The time of the oldest published event, if that is older than `purgeMs`. */
  readonly expired: string | undefined
}

/** A thorough search also counts dead due times. With `purgeMs`, it finds published events that are older than that. */
export interface ThoroughSearch {
  readonly purgeMs: number | undefined
}

/**
 * Finds the outboxes of a database for which a relay has something to do: a pending event or a due one.
 *
 * Parameters: $1 `from` of each outbox, or null to leave the outbox out, $2 `running` of all outboxes, $3 `dueWithinMs` of each
 * outbox, $4 the hash of the database's known name, $5 `purgeMs`, if it is given. Locks: none.
 * Indexes: `arrival`, `waiting` and `published`, one probe each.
 *
 * - $1 and $3 skip the index entries of published events, which an old snapshot may keep for hours. The `xmin` of the last
 *   snapshot cannot replace $1 and $2, because one long transaction keeps it from moving.
 * - The upper end skips the rows of a running import. A search of all events has none, because the rows of a restored
 *   database have transaction ids that this server has yet to give.
 * - The bounds of all outboxes are computed in one place. With subqueries for each outbox, a search took 3.8 ms for 50 outboxes.
 */
export function findWorkStatement(
  outboxes: readonly Names[],
  thorough?: ThoroughSearch,
): (ranges: readonly (SearchRange | undefined)[], known: KnownAnswer) => Statement {
  const purgeMs = thorough?.purgeMs
  const parts = outboxes.flatMap((names, index) => {
    const place = String(index + 1)
    const first = (fact: string, column: string, condition: string): string =>
      `(select '${fact} ${place}', ${column}::text found from ${names.table('events')} where ${condition} order by ${column} limit 1)`
    const entries = (fact: string): string => `select '${fact} ${place}', ${entriesReadSql(names, 'waiting')}::text`
    const isReady = `(status = 'pending') is true and available_at is null`
    const pending = first('pending', 'xid', `${isReady} and xid >= firsts[${place}] and xid < ends[${place}]`)
    const due = first('due', 'available_at', `available_at >= due_from[${place}] and available_at <= now()`)
    if (thorough === undefined) return [pending, due]
    const isExpired = `status = 'published' and published_at < now() - $5::float8 * interval '1 ms'`
    const expired = first('expired', 'published_at', `firsts[${place}] is not null and ${isExpired}`)
    return [pending, entries('before'), due, entries('after'), ...(purgeMs === undefined ? [] : [expired])]
  })
  const ofEach = (bound: string): string => `array_agg(case when first is not null then ${bound} end order by place)`
  const database = `select 'database', ${unlessKnownSql(`select ${databaseSql}`, '$4')}`
  const text = `with first_committed as materialized (select xid from unnest($2::text[]::xid8[]) xid
  where case when pg_visible_in_snapshot(xid, pg_current_snapshot()) then pg_xact_status(xid) is distinct from 'aborted' end order by xid limit 1),
bounds as materialized (select ${ofEach('least(first, (select xid from first_committed))')} firsts,
    ${ofEach(`case first when '0' then '18446744073709551615' else pg_snapshot_xmax(pg_current_snapshot()) end`)} ends,
    ${ofEach(`coalesce(now() - within_ms * interval '1 ms', '-infinity')`)} due_from
  from unnest($1::text[]::xid8[], $3::float8[]) with ordinality ranges(first, within_ms, place))
select facts.* from bounds cross join lateral (
${[`select 'snapshot'::text, pg_current_snapshot()::text`, database, ...parts].join('\nunion all ')}) facts(k, v)`
  const name = statementName('work', text)
  return (ranges, known) => ({
    name,
    text,
    values: [
      ranges.map((range) => range?.from ?? null),
      [...new Set(ranges.flatMap((range) => range?.running ?? []))],
      ranges.map((range) => range?.dueWithinMs ?? null),
      known.hash,
      ...(purgeMs === undefined ? [] : [purgeMs]),
    ],
  })
}

/** Returns a function that gives the result of the outbox at an index. */
export function readFoundWork(rows: readonly Row[], known: KnownAnswer): (index: number) => FoundWork {
  const facts = new Map(rows as readonly (readonly [string, string])[])
  const [, xmax = '0', ...running] = facts.get('snapshot')?.match(/\d+/g) ?? []
  const database = known.complete(facts.get('database') as string)
  return (index) => {
    const fact = (name: string): string | undefined => facts.get(`${name} ${String(index + 1)}`)
    return {
      database,
      xmax,
      running,
      firstPending: fact('pending'),
      hasDue: fact('due') !== undefined,
      passedDue: Number(fact('after') ?? 0) - Number(fact('before') ?? 0),
      expired: fact('expired'),
    }
  }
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
