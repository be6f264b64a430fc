import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { scanSql } from '../../postgres/schema/rows.sql.ts'

/** One of 24 equal parts of the observed time. */
export interface SampledPeriod {
  /** How far the ids of published events advanced. Rollbacks and duplicates also use up ids, so this is not a count of events. */
  readonly ids: number
  /** How many of those ids were looked up. */
  readonly sampledIds: number
  /** The events that have the sampled ids, and the stored size of their columns of variable length. */
  readonly topics: readonly { readonly topic: string; readonly events: number; readonly bytes: number }[]
}

export interface DiskFacts {
  /** The size of the event table, with its indexes and large payloads. */
  readonly tableBytes: number
  /** PostgreSQL's estimate, which is not positive until the table has been analyzed. */
  readonly tableRows: number
  /** The last 24 hours, or the time since the oldest published event if that is shorter. */
  readonly observedMs: number
  readonly periods: readonly SampledPeriod[]
}

const periods = 24
const idsPerSample = 40

/**
 * Samples the events that were published during the last day, as JSON.
 *
 * Parameters: $1 the event table. Indexes: 10 entries of `published` at the end of each period, and 40 of the primary key within
 * each period, whatever the size of the table. Locks: none.
 *
 * - A delayed or replayed event is published with an old id, so a period ends with the largest id that has been seen so far.
 * - `pg_column_size` gives the size after compression, and does not fetch a large payload.
 */
export function diskFactsStatement(names: Names): Statement {
  const bytes = ['topic', 'key', 'type', 'payload', 'content_type', 'headers']
    .map((column) => `coalesce(pg_column_size(${column}), 0)`)
    .join(' + ')
  const oldest = scanSql(names, 'published', { columns: 'published_at', most: 1 })
  const latest = scanSql(names, 'published', {
    columns: 'id',
    most: 10,
    direction: 'desc',
    and: `published_at <= since + make_interval(secs => seconds * number / ${periods})`,
  })
  const sample = scanSql(names, 'all', {
    columns: `topic, ${bytes} as bytes`,
    most: idsPerSample,
    and: 'id > sample_after and id <= sample_after + sampled_ids',
  })
  return {
    text: `with observed as materialized (
  select since, extract(epoch from now() - since)::float8 as seconds
  from (${oldest}) oldest, greatest(published_at, now() - interval '24 hours') since),
ends as materialized (
  select number, max((select max(id) from (${latest}) latest)) over (order by number) as last_id
  from observed, generate_series(0, ${periods}) number),
periods as materialized (
  select ids, sampled_ids, last_id - (ids + sampled_ids) / 2 as sample_after
  from (select last_id, last_id - lag(last_id) over (order by number) as ids from ends) advanced, least(ids, ${idsPerSample}) sampled_ids
  where ids is not null)
select jsonb_build_object('tableBytes', pg_total_relation_size(oid), 'tableRows', reltuples,
  'observedMs', coalesce((select round(seconds * 1000) from observed), 0),
  'periods', array(select jsonb_build_object('ids', ids, 'sampledIds', sampled_ids, 'topics', array(
    select jsonb_build_object('topic', topic, 'events', count(*), 'bytes', sum(bytes)) from (${sample}) sample group by topic)) from periods))
from pg_class where oid = $1::text::regclass`,
    values: [names.table('events')],
  }
}
