import type { Row, Statement } from '../../../contract/sql-client.ts'
import { type Names, quoteLiteral } from '../../../postgres/schema/names.ts'
import { isErasedSql } from '../../../postgres/schema/rows.sql.ts'
import type { Backfill } from '../backfill-parts.ts'

// No statement of this file locks a row of the producer. A cursor takes no parameters, so its topic and time are quoted literals.

export type CopiedSource = Pick<Backfill, 'topic' | 'query' | 'since'>

/** It matches the quotes and comments only to skip them. The last alternative is a semicolon at the end, before any comments. */
const tokens = /'[^']*'|"[^"]*"|--.*|\/\*[^]*?\*\/|(;(?:[\s;]|--.*(?!.)|\/\*(?:(?!\*\/)[^])*\*\/)*$)/g

/** The line break ends a comment in the last line of the query. */
const asTableSql = (query: string): string =>
  `(${query.trim().replace(tokens, (token, end: unknown) => (end === undefined ? token : ''))}\n) query`

/** Lists the columns of a query, without running it. */
export function columnsStatement(query: string): Statement {
  const text = `select json_object_keys(to_json(nulls)) from (select query.* from (select) always left join ${asTableSql(query)} on false) nulls`
  return { text, values: [] }
}

/** As in `enqueue`, the value of a header becomes text, and null leaves it out. */
const headersSql =
  '(select jsonb_object_agg(key, value) from jsonb_each_text(query.headers::jsonb) where value is not null)'

const isDelayed = 'requeues = 0 and ready_at > created_at'

/** When a relay has sent the event `e`, as text. It is null if the event is not published. */
export const sentAtSql = `case when e.status = 'published' then to_json(e.published_at) #>> '{}' end`

export const retainedSql = (names: Names, { topic, since }: CopiedSource): string =>
  `${names.table('events')} e where topic = ${quoteLiteral(topic)} and status <> 'scheduled'
    and case when ${isDelayed} then ready_at else created_at end >= ${quoteLiteral(since?.toISOString() ?? '-infinity')}`

/** An event of the outbox, or a row of a query. A row has its payload as text, and lacks the last four properties. */
export interface Copy {
  readonly topic: string
  readonly key: string | null
  readonly type: string | null
  readonly payload: Uint8Array | string | null
  readonly contentType: string
  /** As JSON. */
  readonly headers: string
  readonly createdAt?: string
  readonly eventId?: string
  readonly outboxId?: string
  /** See `sentAtSql`. */
  readonly sentAt?: string | null
}

export const listsOf = <T>(copies: readonly T[], properties: readonly (keyof T)[]): unknown[][] =>
  properties.map((property) => copies.map((copy) => copy[property] ?? null))

/** Opens the cursor that `fetchStatement` reads. */
export const declareSql = (rows: string): string => `declare inorder_backfill no scroll cursor for ${rows}`

/** A fetch can only count rows. So the cursor has one empty row behind a copy for each 2,000 bytes of it. */
function declare(rows: string): Statement {
  const text = declareSql(`select part, copy.* from (${rows} offset 0) listed
cross join lateral generate_series(0, (coalesce(octet_length(payload), 0) + coalesce(octet_length(headers), 0)) / 2000) part
left join lateral (select listed.*) copy on part = 0`)
  return { text, values: [] }
}

/**
 * Opens a cursor over the rows of the query, or else over the events of the outbox in the order of their keys.
 *
 * A delayed event stands where it became due. `created_at` is the start of a transaction, so it does not rise with the ids of a key.
 */
export function openStatement(names: Names, source: CopiedSource, columns: readonly string[]): Statement {
  if (source.query !== undefined)
    return declare(`select query.key::text "key", query.type::text "type", to_json(query.payload)::text payload, 'application/json' content_type,
  ${columns.includes('headers') ? headersSql : 'null'}::text headers from ${asTableSql(source.query)}`)
  return declare(`select e.key, e.type, e.payload, e.content_type, e.headers::text, to_json(e.created_at) #>> '{}' created_at, e.event_id, e.id,
  ${sentAtSql} sent_at from (
  select id, case when ${isDelayed} then ready_at else max(created_at) filter (where not (${isDelayed})) over (partition by key order by id) end place
  from ${retainedSql(names, source)} and (${isErasedSql}) is not true order by place, id) listed
cross join lateral (select * from ${names.table('events')} where id = listed.id offset 0) e`)
}

export const rowsOfAPage = 2000

/** Reads at most 4 MB, and the rest of one copy. */
export const fetchStatement: Statement = { text: `fetch ${String(rowsOfAPage)} from inorder_backfill`, values: [] }
export const closeStatement: Statement = { text: 'close inorder_backfill', values: [] }

export function readCopies(topic: string, rows: readonly Row[]): Copy[] {
  return rows
    .filter(([part]) => part === '0')
    .map(([, key, type, payload, contentType, headers, createdAt, eventId, outboxId, sentAt]) => {
      return {
        topic,
        key,
        type,
        payload,
        contentType,
        headers: headers ?? '{}',
        createdAt,
        eventId,
        outboxId,
        sentAt,
      } as Copy
    })
}
