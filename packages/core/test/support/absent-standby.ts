import { type PostgresServer, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { expect, onTestFinished } from 'vitest'
import { type ConsumerFixture, consumerFixture, consumerSql } from './consumer-fixture.ts'
import { type FixtureOptions, type OutboxFixture, outboxFixture } from './outbox-fixture.ts'

/** A private server that can be told to wait for a synchronous standby which does not exist. */
export interface AbsentStandby extends AsyncDisposable {
  readonly server: PostgresServer
  /** These two fixtures have their own database on the server, and end with their test. */
  anOutbox(options?: FixtureOptions): Promise<OutboxFixture>
  anInbox(): Promise<ConsumerFixture>
  /** Resolves when every synchronous commit waits. */
  leave(): Promise<void>
  /** Lets the waiting commits end. */
  comeBack(): Promise<void>
  /** How many commits wait now. */
  waiting(): Promise<number>
  /** How many sessions wait for a lock now. */
  lockWaiters(): Promise<number>
}

/** The fixture ends after the standby is back, because its pool waits for its commits. */
export function ended<Fixture extends AsyncDisposable>(fixture: Fixture): Fixture {
  onTestFinished(() => Promise.resolve(fixture[Symbol.asyncDispose]()))
  return fixture
}

export async function absentStandby(settings: Record<string, string> = {}): Promise<AbsentStandby> {
  const server = await startPostgres({ settings })
  const pool = new pg.Pool({ connectionString: server.url() }).on('error', () => undefined)
  const count = async (where: string): Promise<number> =>
    (await pool.query(`select from pg_stat_activity where ${where}`)).rows.length

  async function waitFor(names: string): Promise<void> {
    await pool.query(`alter system set synchronous_standby_names = '${names}'`)
    await pool.query('select pg_reload_conf()')
  }

  return {
    server,
    anOutbox: async (options) =>
      ended(await outboxFixture(undefined, { url: await server.createDatabase(), ...options })),
    async anInbox() {
      const fixture = ended(await consumerFixture(await server.createDatabase()))
      await fixture.pool.query(consumerSql)
      return fixture
    },
    async leave() {
      await waitFor('absent')
      // The setting takes effect a moment after the reload, which only a commit can show.
      const isProbe = `wait_event = 'SyncRep' and query like 'create table probe%'`
      let probe: Promise<unknown> | undefined
      await expect
        .poll(() => {
          probe ??= pool.query('create table probe (); drop table probe').finally(() => (probe = undefined))
          return count(isProbe)
        })
        .toBe(1)
      await pool.query(`select pg_cancel_backend(pid) from pg_stat_activity where ${isProbe}`)
      await probe
    },
    comeBack: () => waitFor(''),
    waiting: () => count(`wait_event = 'SyncRep'`),
    lockWaiters: () => count(`wait_event_type = 'Lock'`),
    async [Symbol.asyncDispose]() {
      await pool.end()
      await server[Symbol.asyncDispose]()
    },
  }
}

/** Runs SQL whose commit does not wait for the standby. */
export async function commitLocally(pool: pg.Pool, sql: string): Promise<void> {
  await pool.query(`set local synchronous_commit = local; ${sql}`)
}
