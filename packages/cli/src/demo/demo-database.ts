import type pg from 'pg'

/** Schemas that the demo creates, and drops when it ends. */
export const outboxSchema = 'inorder_demo'
export const consumerName = 'inorder_demo'
export const inboxSchema: string = `inbox_${consumerName}`
const schemas = [outboxSchema, 'inorder_demo_shop', inboxSchema]

/** The final state of an event in the outbox. */
export interface EventState {
  readonly eventId: string
  readonly status: string
  readonly attempts: number
  /** Microseconds since 1970 by the database's clock; undefined when it was not published. */
  readonly publishedAt: bigint | undefined
}

export async function existingSchemas(db: pg.Pool): Promise<string[]> {
  const { rows } = await db.query<{ name: string }>(
    'select nspname::text "name" from pg_namespace where nspname = any($1) order by 1',
    [schemas],
  )
  return rows.map(({ name }) => name)
}

export const dropSql: string = `drop schema if exists ${schemas.join(', ')} cascade`

export async function readEventStates(db: pg.Pool): Promise<EventState[]> {
  const { rows } = await db.query<{ event_id: string; status: string; attempts: number; published_at: string | null }>(
    `select event_id::text, status, attempts, (extract(epoch from published_at) * 1000000)::bigint::text published_at from ${outboxSchema}.events`,
  )
  return rows.map(({ event_id, published_at, ...rest }) => ({
    ...rest,
    eventId: event_id,
    publishedAt: published_at === null ? undefined : BigInt(published_at),
  }))
}

export async function countUnpublished(db: pg.Pool): Promise<number> {
  const { rows } = await db.query<{ n: number }>(
    `select count(*)::int n from ${outboxSchema}.events where status <> 'published'`,
  )
  return rows[0]?.n ?? 0
}

/** The time of the database, in microseconds since 1970. */
export async function databaseTime(db: pg.Pool): Promise<bigint> {
  const { rows } = await db.query<{ now: string }>(
    `select (extract(epoch from clock_timestamp()) * 1000000)::bigint::text now`,
  )
  return BigInt(rows[0]?.now ?? 0)
}

/** Resolves when the server has ended every session of a process that no longer exists. */
export async function sessionsEnded(db: pg.Pool, applicationName: string): Promise<void> {
  let sessions = 1
  while (sessions > 0) {
    const { rows } = await db.query<{ sessions: number }>(
      'select count(*)::int sessions from pg_stat_activity where application_name = $1',
      [applicationName],
    )
    sessions = rows[0]?.sessions ?? 0
  }
}
