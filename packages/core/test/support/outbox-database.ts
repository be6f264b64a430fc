import pg from 'pg'
import { fromPg, type SqlConnection } from '../../src/index.ts'
import { migrate } from '../../src/postgres/migrations/migrate.ts'
import { type Names, namesOf } from '../../src/postgres/schema/names.ts'
import { readKeyPages, readKeysStatement } from '../../src/relay/read/read-keys.sql.ts'
import { freshOutbox } from './fresh-outbox.ts'

/** A migrated outbox in its own database, with its statements. */
export interface OutboxDatabase extends AsyncDisposable {
  readonly url: string
  readonly pool: pg.Pool
  readonly names: Names
  readonly session: SqlConnection
  connect(): Promise<pg.PoolClient>
  /** The payloads of a key's next events, as a relay reads them. */
  next(lane: string): Promise<string>
}

export const everySlot: readonly number[] = Array.from({ length: 256 }, (_, slot) => slot)

export async function outboxDatabase(url?: string): Promise<OutboxDatabase> {
  const address = url ?? (await freshOutbox())
  const pool = new pg.Pool({ connectionString: address, max: 150 })
  pool.on('error', () => undefined)
  const names = namesOf('outbox')
  const session = await fromPg(pool).connect()
  if (url !== undefined) await migrate(fromPg(pool), names, {})
  const keysSql = readKeysStatement(names)
  return {
    url: address,
    pool,
    names,
    session,
    connect: () => pool.connect(),
    async next(lane) {
      const pages = readKeyPages((await session.run(keysSql([lane], 100, null))).rows)
      return pages.flatMap(({ rows }) => rows.map(({ payload }) => Buffer.from(payload ?? []).toString())).join('')
    },
    async [Symbol.asyncDispose]() {
      await session.close()
      await pool.end()
    },
  }
}

/** Something that runs SQL: a pool or a client inside a transaction. */
export type Writer = Pick<pg.Pool, 'query'> | Pick<pg.PoolClient, 'query'>

/** Inserts an event by plain SQL, as any application may. */
export async function insert(
  writer: Writer,
  key: string | null,
  payload: string,
  topic = 'orders',
): Promise<{ id: string; lane: string; eventId: string }> {
  const { rows } = await (writer as pg.Pool).query<{ id: string; lane: string; event_id: string }>(
    'insert into outbox.events (topic, key, payload) values ($1, $2, $3) returning id, lane, event_id',
    [topic, key, Buffer.from(payload)],
  )
  const [row] = rows
  if (row === undefined) throw new Error('the insert returned no row')
  return { id: row.id, lane: row.lane, eventId: row.event_id }
}
