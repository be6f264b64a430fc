import type { PositionSpan } from '../../../contract/receiver.ts'
import type { Row, Statement } from '../../../contract/sql-client.ts'
import type { Names } from '../../../postgres/schema/names.ts'

/** What a group has read with one batch. */
export interface GroupSpans {
  readonly group: string
  readonly spans: readonly PositionSpan[]
}

/** The index of a span that does not follow the inbox's position, that position, and whether it is certain. */
export type GapRow = readonly [index: number, position: string, isCertain: boolean]

/**
 * Defines the queries `spans`, `behind` and `gaps`. The parameter has the value of `spansValue`. Index: the primary key of `positions`.
 *
 * A position is uncertain while a replica that keeps no positions is alive, and afterwards until the position is written again.
 * The group decides during that time. Going back instead would read messages that such a replica has handled, and that the inbox
 * may have purged or the broker deleted long ago.
 */
export function findGapsSql(names: Names, parameter: string): string {
  return `spans as materialized (
  select s.*, p.position, p.is_certain was_certain, not exists (select from ${names.table('relays')}
      where expires_at > now() and state <> '{}' and state -> 'keepsPositions' is distinct from 'true') is_certain
  from jsonb_to_recordset(${parameter}::text::jsonb)
    s(index int, broker text, source text, part text, "group" text, "from" numeric, "to" numeric, "isReset" boolean)
  left join lateral (select * from ${names.quotedSchema}.positions
    where (broker, source, part, consumer_group) = (s.broker, s.source, s.part, s."group") offset 0) p on true),
behind as materialized (select index, position, was_certain and is_certain is_gap from spans where position < "from" and not "isReset"),
gaps as (select index from behind where is_gap)`
}

/**
 * Defines a query that moves the positions of the spans for which the condition holds. Locks: those rows, in a fixed order.
 *
 * Only a reset lowers a position, because a slow replica may store a batch after another replica has stored later ones. A position
 * that stays as it is costs no write, so an idle consumer only reads.
 */
export function movePositionsSql(names: Names, condition: string): string {
  return `moved as (
  insert into ${names.quotedSchema}.positions as p (broker, source, part, consumer_group, position, is_certain)
  select broker, source, part, "group", "to", is_certain from spans
  where ${condition} and (position is null or position < "to" or "isReset" or was_certain <> is_certain) order by 1, 2, 3
  on conflict (broker, source, part, consumer_group) do update set is_certain = excluded.is_certain,
    position = case when (p.source, p.part) in (select source, part from spans where "isReset") then excluded.position
      else greatest(p.position, excluded.position) end)`
}

/** A JSON list of `GapRow`. */
export const gapRowsSql =
  "(select coalesce(jsonb_agg(jsonb_build_array(index, position::text, is_gap)), '[]') from behind)"

export function spansValue({ group, spans }: GroupSpans): string {
  return JSON.stringify(
    spans.map(({ source: { broker, name }, part, from, to, isReset = false }, index) => {
      return { index, broker, source: name, part, group, from: String(from), to: String(to), isReset }
    }),
  )
}

/** Moves positions over spans without messages, and finds the gaps. Parameters: $1 the spans. */
export function advanceStatement(names: Names, spans: GroupSpans, idleMs: number): Statement {
  const text = `with ${findGapsSql(names, '$1')},
${movePositionsSql(names, 'index not in (select index from gaps)')}
select ${gapRowsSql}, set_config('idle_in_transaction_session_timeout', '${String(idleMs)}', true)`
  return { text, values: [spansValue(spans)] }
}

export function readGapRows(rows: readonly Row[]): GapRow[] {
  return JSON.parse(rows[0]?.[0] as string) as GapRow[]
}

export function gapsOf(spans: readonly PositionSpan[], rows: readonly GapRow[]): PositionSpan[] {
  return rows.flatMap(([index, position, isCertain]) => {
    const { source, part, from } = spans[index] as PositionSpan
    return isCertain ? { source, part, from: BigInt(position), to: from } : []
  })
}
