import type { Row, Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'

/** Rows that one statement lists, plus those with the time of the last one. */
export const listedRows = 10_000

/** Reads when a proof begins and how this outbox orders its events. No parameters. Reads the settings. Locks: none. */
export function proofStartStatement(names: Names): Statement {
  return {
    text: `select clock_timestamp()::text, serialize_writes, ordering from ${names.table('settings')}`,
    values: [],
  }
}

export interface ProofStart {
  /** The database's clock, as text in the format of the session. */
  readonly at: string
  readonly serialized: boolean
  readonly total: boolean
}

export function readProofStart(rows: readonly Row[]): ProofStart {
  const [at, serialized, ordering] = rows[0] ?? []
  return { at: at as string, serialized: serialized === 't', total: ordering === 'total' }
}

/**
 * Lists published events in the order of their times.
 *
 * Parameters: $1 time of the last row of the previous page or null; $2 start and $3 end of the window, as text; $4 topics or
 * null. Index: `published`, in its order. Locks: none.
 *
 * A settle gives many rows the same time. They stay together, so that the time alone is a cursor.
 */
export function listPublishedStatement(
  names: Names,
): (after: string | undefined, from: string | null, to: string, topics: readonly string[] | null) => Statement {
  const text = `select e.event_id, e.topic, e.key, e.published_at::text from ${names.table('events')} e
where e.status = 'published' and e.published_at > coalesce($1::timestamptz, '-infinity')
  and e.published_at >= coalesce($2::timestamptz, '-infinity') and e.published_at < $3::timestamptz
  and ($4::text[] is null or e.topic = any($4))
order by e.published_at fetch first ${String(listedRows)} rows with ties`
  return (after, from, to, topics) => ({
    text,
    values: [after ?? null, from, to, topics === null ? null : [...topics]],
  })
}

export interface ListedEvent {
  readonly eventId: string
  readonly topic: string
  readonly key: string | null
  readonly publishedAt: string
}

export function readListed(rows: readonly Row[]): ListedEvent[] {
  return rows.map(([eventId, topic, key, publishedAt]) => ({
    eventId: eventId as string,
    topic: topic as string,
    key: key as string | null,
    publishedAt: publishedAt as string,
  }))
}

/** Where an event came from, to check its position in its key. Times are microseconds since 1970. */
export interface Origin {
  readonly eventId: string
  readonly xid: string
  /** When its transaction began. */
  readonly begunAt: bigint
  /** When it was committed. Null unless the server has `track_commit_timestamp`, and for old transactions. */
  readonly committedAt: bigint | null
  /** Whether an operator requeued it or its writer delayed it, so that its id does not give its position. */
  readonly moved: boolean
}

/** Reads where events came from. Parameters: $1 event ids. Index: the one on `event_id`. Locks: none. */
export function originsStatement(names: Names): (eventIds: readonly string[]) => Statement {
  const micros = (time: string): string => `(extract(epoch from ${time}) * 1000000)::bigint`
  const text = `select e.event_id, e.xid, ${micros('e.created_at')},
  case when current_setting('track_commit_timestamp') = 'on' then ${micros('pg_xact_commit_timestamp(e.xid::xid)')} end,
  e.requeues > 0 or e.ready_at > e.created_at
from ${names.table('events')} e where e.event_id = any($1::uuid[])`
  return (eventIds) => ({ text, values: [[...eventIds]] })
}

export function readOrigins(rows: readonly Row[]): Origin[] {
  return rows.map(([eventId, xid, begunAt, committedAt, moved]) => ({
    eventId: eventId as string,
    xid: String(xid),
    begunAt: BigInt(begunAt as string),
    committedAt: committedAt === null || committedAt === undefined ? null : BigInt(committedAt as string),
    moved: moved === 't',
  }))
}
