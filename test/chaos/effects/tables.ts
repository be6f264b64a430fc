import { unreadableTopic } from '@inorder/core/internal'
import type pg from 'pg'

// The consumer's database. Its table of effects has no unique constraint, so nothing hides a doubled effect.

export const consumerName = 'chaos'
export const inbox = `inbox_${consumerName}.events`

/** Each type has its own handler, and the types share their keys. Events without a type go to the handler of their topic. */
export const types = ['quick', 'slow', 'failing']

/** Header of the event whose handler fails until the table `fixes` has a row. */
export const poisonHeader = 'chaos-poison'

export async function createTables(db: pg.Pool): Promise<void> {
  await db.query('create table effects (number bigserial, event_id uuid not null, replica text not null)')
  await db.query('create table fixes ()')
}

/** The event id of each effect, in the order of the commits. Needs `track_commit_timestamp`. */
export async function readEffects(db: pg.Pool): Promise<string[]> {
  const { rows } = await db.query<{ event_id: string }>(
    'select event_id::text from effects order by pg_xact_commit_timestamp(xmin), number',
  )
  return rows.map(({ event_id }) => event_id)
}

/** How many events have taken effect or wait in the inbox under this key. One statement, so that none is counted twice. */
export async function countAccounted(db: pg.Pool, blockedKey: string | null = null): Promise<number> {
  const { rows } = await db.query<{ events: number }>(
    `select count(*)::int events from (
       select event_id from effects union select event_id from ${inbox} where key = $1) accounted`,
    [blockedKey],
  )
  return rows[0]?.events ?? 0
}

export interface UnhandledEvent {
  readonly eventId: string
  readonly status: string
  /** Why its last attempt failed. Only people read this, in the evidence of a failed campaign. */
  readonly error?: string | null
  /** The message, if it was not an event. */
  readonly unreadable: string | null
}

export async function readUnhandled(db: pg.Pool): Promise<UnhandledEvent[]> {
  const { rows } = await db.query<UnhandledEvent>(
    `select event_id::text "eventId", status, last_error error,
       case when topic = $1 then encode(payload, 'escape') end unreadable
     from ${inbox} where status <> 'published' order by id`,
    [unreadableTopic],
  )
  return rows
}
