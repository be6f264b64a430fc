import type { EventKind } from '../../contract/handler-set.ts'
import type { Statement } from '../../contract/sql-client.ts'
import { erasedError } from '../erased.ts'
import { type Names, quoteLiteral } from '../names.ts'
import { isSkippedSql } from '../skipped.ts'

/** The skipped events of one topic and type. */
export interface SkippedKind extends EventKind {
  readonly count: number
  /** Whether there may be more events, or more kinds. */
  readonly more: boolean
  /** The id of one of them. */
  readonly example: string
}

/** Producers choose the types, so they may be countless. */
const mostKinds = 1000
const searchedRows = 10_000

/**
 * Counts the skipped events of an inbox by topic and type, without erased ones.
 *
 * Parameters: $1 events to count, which the kinds share; $2 name of the index. Index: `skipped_kinds`, with one jump from each
 * kind to the next. So a rare kind is found among millions of another. Locks: none.
 *
 * An inbox that lacks the index has recorded no skip, and each jump would read the whole table.
 */
export function skippedKindsStatement(names: Names, limit: number): Statement {
  const skipped = `${names.table('events')} e where ${isSkippedSql} and e.last_error is distinct from ${quoteLiteral(erasedError)}`
  const kind = "e.topic, coalesce(e.type, '')"
  const text = `with recursive all_kinds(topic, type, id) as (
  (select ${kind}, e.id from ${skipped} and (select to_regclass($2::text) is not null) order by 1, 2 limit 1)
  union all
  select next_kind.* from all_kinds cross join lateral (
    select ${kind}, e.id from ${skipped} and (${kind}) > (all_kinds.topic, all_kinds.type) order by 1, 2 limit 1) next_kind),
kinds as materialized (select * from all_kinds limit ${String(mostKinds)}),
share as materialized (select greatest($1::int / greatest(count(*), 1), 1) events, count(*) = ${String(mostKinds)} is_cut from kinds)
select jsonb_build_object('topic', topic, 'type', nullif(type, ''), 'example', id::text, 'count', least(counted, events), 'more', is_cut or counted > events)
from share, kinds cross join lateral (select count(*) counted from (
  select from ${skipped} and (${kind}) >= (kinds.topic, kinds.type) and (${kind}) <= (kinds.topic, kinds.type)
  order by ${kind} limit (select events + 1 from share)) capped) of_kind`
  return { text, values: [limit, `${names.quotedSchema}.skipped_kinds`] }
}

/** Lists the kinds of the newest events. No parameters. Index: primary key, its last 10,000 entries. Locks: none. */
export function newestKindsStatement(names: Names): Statement {
  const text = `select jsonb_build_object('topic', topic, 'type', type) from (
  select topic, type from ${names.table('events')} order by id desc limit ${String(searchedRows)}) newest group by topic, type`
  return { text, values: [] }
}
