import type pg from 'pg'
import { inboxSkips } from '../../src/postgres/migrations/inbox-0002-skips.ts'
import { inboxBackfill } from '../../src/postgres/migrations/inbox-0006-backfill.ts'
import { inboxOrigin } from '../../src/postgres/migrations/inbox-0007-origin.ts'
import { inboxRecord } from '../../src/postgres/migrations/inbox-0004-record.ts'
import { type OutboxDatabase, outboxDatabase } from '../support/outbox-database.ts'
import { type PlanSession, planSession } from './explain.ts'
import { empty, hotStatements, type Situation, statementsFor } from './statements.ts'

/** An outbox whose statistics only the test refreshes, and sessions that hold plans from different times. */
export interface PlanDatabase extends AsyncDisposable {
  readonly outbox: OutboxDatabase
  /** A session on which every hot statement has been planned, with the table as it is now. */
  session(): Promise<PlanSession>
  /** Another user's session; its open transactions end with the database. */
  other(): Promise<pg.PoolClient>
  analyze(): Promise<void>
}

export async function planDatabase(url?: string): Promise<PlanDatabase> {
  const outbox = await outboxDatabase(url)
  const clients: pg.PoolClient[] = []
  await outbox.pool.query('alter table outbox.events set (autovacuum_enabled = off)')
  // What only `store` reads. The triggers and indexes of an inbox would change the figures of the other statements.
  for (const text of [inboxSkips, inboxRecord, inboxBackfill, inboxOrigin].flatMap((step) =>
    step.statements(outbox.names),
  ))
    if (/^\w+ table /.test(text)) await outbox.pool.query(text)
  const other = async (): Promise<pg.PoolClient> => {
    const client = await outbox.connect()
    clients.push(client)
    return client
  }
  return {
    outbox,
    other,
    async session() {
      const session = await planSession(await other())
      const statements = statementsFor(empty)
      for (const name of hotStatements) await session.prepare(name, statements[name])
      return session
    },
    async analyze() {
      await outbox.pool.query('analyze outbox.events')
    },
    async [Symbol.asyncDispose]() {
      for (const client of clients) client.release(true)
      await outbox[Symbol.asyncDispose]()
    },
  }
}

type Sql = Pick<pg.Pool, 'query'> | Pick<pg.PoolClient, 'query'>

/** Inserts rows of which SQL gives the key and, where it matters, other columns; `n` counts them from 1. */
export async function fill(
  sql: Sql,
  rows: number,
  key: string,
  columns: Readonly<Record<string, string>> = {},
): Promise<void> {
  const names = Object.keys(columns).map((name) => `, ${name}`)
  const values = Object.values(columns).map((value) => `, ${value}`)
  await (sql as pg.Pool).query(
    `insert into outbox.events (topic, key, payload${names.join('')})
     select 'orders', ${key}, '{}'${values.join('')} from generate_series(1, ${rows}) n`,
  )
}

/** Commits events of 1,000 keys, in transactions of one size. */
export async function fillInTransactions(
  pool: pg.Pool,
  schema: string,
  { events, size, status = 'pending' }: { readonly events: number; readonly size: number; readonly status?: string },
): Promise<void> {
  await pool.query(`do $$ begin for step in 0..${events / size - 1} loop
    insert into ${schema}.events (topic, key, payload, status, published_at)
    select 'orders', 'key-' || n % 1000, '{}', '${status}', ${status === 'published' ? 'now()' : 'null'}
    from generate_series(step * ${size}, (step + 1) * ${size} - 1) n; commit;
  end loop; end $$`)
}

/** A hundred events that became visible after a snapshot, each the head of its own key. */
export async function addHeads({ outbox: { pool } }: PlanDatabase): Promise<Situation> {
  const before = await pool.query<Pick<Situation, 'seen' | 'xmax'>>(
    'select pg_current_snapshot()::text seen, pg_snapshot_xmax(pg_current_snapshot())::text xmax',
  )
  await fill(pool, 100, "'head-' || n")
  const heads = await pool.query<Situation['heads'][number]>(
    `select id, event_id "eventId", key, lane from outbox.events where key like 'head-%' order by id desc limit 100`,
  )
  const pending = await pool.query<Pick<Situation, 'first'>>(
    "select min(id)::text first from outbox.events where status = 'pending'",
  )
  const [snapshot, first] = [before.rows[0], pending.rows[0]]
  if (snapshot === undefined || first === undefined) throw new Error('a query without a condition returned no row')
  return { ...snapshot, ...first, heads: heads.rows }
}
