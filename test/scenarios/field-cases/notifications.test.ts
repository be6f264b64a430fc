import { type PostgresServer, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { json, applicationFixture, type ApplicationFixture } from './application-fixture.ts'

/**
 * A server on which a commit can hang while it holds its locks: with `synchronous_commit = on` it waits for a standby that
 * does not exist. All other sessions use `local`.
 */
let server: PostgresServer
let fixture: ApplicationFixture
beforeAll(async () => {
  server = await startPostgres({ settings: { synchronous_standby_names: 'nobody', synchronous_commit: 'local' } })
  fixture = await applicationFixture(await server.createDatabase())
})
afterAll(async () => {
  await fixture.close()
  await server.stop()
})

/** Sessions that hold or await the one lock that every commit with a NOTIFY in it takes. */
const notifyLock = "locktype = 'object' and database = 0 and classid = 'pg_database'::regclass and objid = 0"

const ways: Readonly<
  Record<string, (tx: Pick<pg.PoolClient, 'query'>, fixture: ApplicationFixture) => Promise<unknown>>
> = {
  'outbox.enqueue': (tx, { outbox }) =>
    outbox.enqueue(tx, [
      { topic: 'orders', key: 'a', payload: 1 },
      { topic: 'orders', key: 'ż'.repeat(512), payload: 'x'.repeat(800_000) },
      { topic: 'orders', key: 'later', payload: 1, delayMs: 10 },
    ]),
  'the SQL function': (tx) => tx.query(`select outbox.enqueue('orders', 'a', '1')`),
  'a plain insert': (tx) => tx.query(`insert into outbox.events (topic, key, payload) values ('orders', 'a', '1')`),
}

describe('a business transaction', { timeout: 120_000 }, () => {
  it.each(Object.entries(ways))(
    'that enqueues by %s commits while another session holds the lock of NOTIFY',
    async (_, way) => {
      const holder = new pg.Client({ connectionString: fixture.url })
      holder.on('error', () => undefined)
      await holder.connect()
      const { rows } = await holder.query<{ pid: number }>('select pg_backend_pid() pid')
      await holder.query('set synchronous_commit = on')
      await holder.query("begin; insert into orders values (floor(random() * 1e15)); notify somewhere, 'x'")
      const stuck = holder.query('commit').catch(() => undefined)
      const holds = (): Promise<number> =>
        fixture.count(`select count(*) from pg_locks where ${notifyLock} and granted and pid = $1`, [rows[0]?.pid])
      await expect.poll(holds).toBe(1)

      // Each of these would wait behind that commit forever.
      const writers = Array.from({ length: 8 }, async () => {
        const client = await fixture.pool.connect()
        await client.query("set statement_timeout = '20s'")
        for (let n = 0; n < 5; n++) {
          await client.query('begin')
          await client.query('insert into orders values (floor(random() * 1e15))')
          await way(client, fixture)
          await client.query('commit')
        }
        await client.query('reset statement_timeout')
        client.release()
      })
      await Promise.all(writers)
      expect(await holds()).toBe(1)
      await fixture.pool.query('select pg_cancel_backend($1)', [rows[0]?.pid])
      await stuck
      await holder.end()
    },
  )

  it('through outbox.transaction commits too, although it wakes relays, and they deliver in parallel', async () => {
    await fixture.deliver()
    const relay = fixture.relay()
    await relay.start()
    const holder = new pg.Client({ connectionString: fixture.url })
    await holder.connect()
    const { rows } = await holder.query<{ pid: number }>('select pg_backend_pid() pid')
    await holder.query('set synchronous_commit = on')
    await holder.query("begin; insert into orders values (floor(random() * 1e15)); notify somewhere, 'x'")
    const stuck = holder.query('commit')
    const before = fixture.broker.deliveries.length
    for (let payload = 0; payload < 20; payload++) await fixture.enqueue({ topic: 'orders', key: 'b', payload })
    await fixture.broker.until(({ count }) => count === before + 20, { signal: AbortSignal.timeout(15_000) })
    expect(fixture.broker.deliveries.slice(before).map(json)).toEqual(Array.from({ length: 20 }, (_, n) => n))
    // Who waits for that lock is the one connection that wakes other processes, and it is in no transaction.
    const waiting = await fixture.pool.query<{ query: string; writes: boolean }>(
      `select query, backend_xid is not null and query !~ 'pg_notify' writes from pg_stat_activity
       where pid in (select pid from pg_locks where ${notifyLock} and not granted)`,
    )
    expect(
      waiting.rows.filter(
        ({ query, writes }) => writes || !/^select pg_notify\(\$1, \$2\), pg_backend_pid\(\)$/.test(query),
      ),
    ).toEqual([])
    await fixture.pool.query('select pg_cancel_backend($1)', [rows[0]?.pid])
    await stuck
    await holder.end()
    await relay.stop()
  })
})
