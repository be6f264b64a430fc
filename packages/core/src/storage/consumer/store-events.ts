import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../names.ts'

/** An event as the inbox stores it. */
export interface ReceivedEvent {
  readonly eventId: string
  readonly topic: string
  readonly key: string | null
  readonly type: string | null
  readonly payload: Uint8Array | null
  readonly contentType: string
  /** As JSON. */
  readonly headers: string
  /** In ISO form. */
  readonly createdAt: string
}

/** After this long the server ends the transaction of a frozen receiver, where the session needs one. */
const idleMs = 10_000

/**
 * Inserts the events whose ids the inbox does not know. The ids of a key's rows have the order of the list.
 *
 * Parameters: $1 to $8 one list for each property, $9 the schema. Indexes: those on the event ids. Locks: the new rows. It
 * waits for a competing insert of the same event id, so the events behind that one get higher ids. The answer is the number of
 * new rows.
 *
 * - Sorted by key, or two batches that overlap deadlock.
 * - One statement and no BEGIN, so that a process that freezes here holds no lock.
 * - The snapshot has a discarded event in one of the two tables. The conflict clause alone would miss a discard that commits
 *   during this statement.
 * - `offset 0` keeps the lookups in the indexes. A join may read a week of history.
 * - The broker forgets a message after this commit, so the commit must be on disk whatever the role's default is.
 */
export function storeEventsStatement(names: Names): (events: readonly ReceivedEvent[]) => Statement {
  const text = `with stored as (
  insert into ${names.table('events')} (event_id, topic, key, type, payload, content_type, headers, created_at)
  select event_id, topic, key, type, payload, content_type, headers::jsonb, created_at
  from unnest($1::uuid[], $2::text[], $3::text[], $4::text[], $5::bytea[], $6::text[], $7::text[], $8::timestamptz[]) with ordinality
    given(event_id, topic, key, type, payload, content_type, headers, created_at, position)
  where not exists (select from ${names.table('events')} e where e.event_id = given.event_id offset 0)
    and not exists (select from ${names.table('processed_events')} p where p.consumer = $9::text and p.event_id = given.event_id offset 0)
  order by topic collate "C", coalesce(key, event_id::text) collate "C", position
  on conflict (event_id) do nothing returning 1)
select count(*), set_config('idle_in_transaction_session_timeout', '${String(idleMs)}', true),
  case when current_setting('synchronous_commit') = 'off' then set_config('synchronous_commit', 'on', true) end
from stored`
  const properties = ['eventId', 'topic', 'key', 'type', 'payload', 'contentType', 'headers', 'createdAt'] as const
  return (events) => ({
    text,
    values: [...properties.map((property) => events.map((event) => event[property])), names.schema],
  })
}

export function readCount(rows: readonly Row[]): number {
  return Number(rows[0]?.[0])
}

/**
 * Counts the pending and held events up to a limit.
 *
 * Parameters: $1 the limit. Index: `lane`, which the order asks for: a scan of the table would read the history first. Locks: none.
 * It also passes row versions that a long transaction keeps, so a replica runs it once a second at most, and only while it is busy.
 */
export function countBacklogStatement(names: Names, limit: number): Statement {
  return {
    text: `select count(*) from (select from ${names.table('events')} where status in ('pending', 'held') order by lane, id limit $1::int) backlog`,
    values: [limit],
  }
}
