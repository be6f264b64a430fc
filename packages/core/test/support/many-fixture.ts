import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import {
  type ListedOutbox,
  type ManyRelays,
  type OutboxChange,
  relayMany,
  type RelayManyOptions,
} from '../../src/entries/many.ts'
import { createOutbox, fromPg } from '../../src/index.ts'
import { testPublisher } from './test-publisher.ts'
import { createWatch } from './watch.ts'

/** Outboxes in schemas of one database, which one process serves. */
export interface ManyFixture extends AsyncDisposable {
  /** For the test. The relays have another one. */
  readonly pool: pg.Pool
  /** Payload texts in the order of delivery. */
  readonly delivered: string[]
  readonly changes: OutboxChange[]
  /** The outboxes of these schemas, for the list. */
  listed(...schemas: string[]): ListedOutbox[]
  create(...schemas: string[]): Promise<void>
  /** Inserts a row without a wake-up. */
  insert(schema: string, payload: string): Promise<void>
  serve(options: Pick<RelayManyOptions, 'outboxes'> & Partial<RelayManyOptions>): Promise<ManyRelays>
  /** Resolves when it is so, asked after each delivery, signal and change. */
  when(condition: () => boolean): Promise<true>
  /** Connections of the relays. */
  connections(): Promise<number>
}

export async function manyFixture(given?: string): Promise<ManyFixture> {
  const url = given ?? (await freshDatabase())
  const pool = new pg.Pool({ connectionString: url })
  const relaysPool = new pg.Pool({ connectionString: url, application_name: 'relays' })
  for (const each of [pool, relaysPool]) each.on('error', () => undefined)
  const delivered: string[] = []
  const changes: OutboxChange[] = []
  const { changed, until } = createWatch()
  const running: ManyRelays[] = []
  const publisher = testPublisher((run) => {
    for (const { payload } of run) delivered.push(Buffer.from(payload ?? []).toString())
    changed()
    return { acknowledged: run.length }
  })
  return {
    pool,
    delivered,
    changes,
    listed: (...schemas) => schemas.map((schema) => ({ client: fromPg(relaysPool), schema })),
    async create(...schemas) {
      for (const schema of schemas) await createOutbox({ client: fromPg(pool), schema }).migrate()
    },
    async insert(schema, payload) {
      await pool.query(`insert into ${schema}.events (topic, key, payload) values ('orders', 'k', $1)`, [payload])
    },
    async serve(options) {
      const relays = relayMany({
        publisher,
        onOutbox(change) {
          changes.push(change)
          changed()
        },
        onSignal: changed,
        ...options,
      })
      running.push(relays)
      await relays.start()
      return relays
    },
    when: (condition) => until(() => condition() || undefined),
    async connections() {
      const { rows } = await pool.query<{ count: string }>(
        `select count(*) from pg_stat_activity where application_name = 'relays' and datname = current_database()`,
      )
      return Number(rows[0]?.count)
    },
    async [Symbol.asyncDispose]() {
      await Promise.all(running.map((relays) => relays.stop()))
      await Promise.all([pool.end(), relaysPool.end()])
    },
  }
}
