import { type PostgresServer, startPostgres, startProxy, startStandby } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { gate } from '../../support/gate.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'
import { type WatchedSessions, watchSessions } from '../../support/watched-sessions.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await startPostgres()
})
afterAll(() => server.stop())

const publisher = testPublisher((run) => ({ acknowledged: run.length }))

async function startOn(url: string): Promise<void> {
  const pool = new pg.Pool({ connectionString: url, max: 6 })
  const outbox = createOutbox({ client: fromPg(pool) })
  try {
    await outbox.relay({ publisher }).start()
  } finally {
    await outbox.close()
    await pool.end()
  }
}

describe('a session that becomes read-only under a running relay', () => {
  it('is closed, nothing is published once the lease has expired, and the relay recovers afterwards', async () => {
    const client: { watched?: WatchedSessions } = {}
    const [entered, release] = [gate(), gate()]
    await using fixture = await outboxFixture(
      async (event) => {
        if (event.headers['slow'] !== 'true') return undefined
        entered.open()
        await release.opened
        return undefined
      },
      {
        alter: (given) => {
          const { watched, ...rest } = watchSessions(given)
          client.watched = watched
          return rest
        },
        url: await server.createDatabase(),
      },
    )
    const { pool } = fixture
    await using relay = fixture.relay({ leaseMs: 3000 })
    await relay.start()
    await fixture.enqueue({ payload: '1' })
    await fixture.deliveries(1)
    await fixture.signal(({ kind }) => kind === 'settled')
    const before = (['settle', 'ownership'] as const).map((use) => client.watched?.backend(use))
    await fixture.enqueue({ key: 'slow', payload: 'slow', headers: { slow: true } })
    await entered.opened

    // Applies to every session of the server immediately, including open ones.
    await pool.query('alter system set default_transaction_read_only = on')
    await pool.query('select pg_reload_conf()')
    expect(
      await fixture.signal((signal) => signal.kind === 'database' && signal.use === 'ownership' && !signal.ok),
    ).toMatchObject({ cause: { code: '25006' } })
    release.open()
    await fixture.deliveries(2)
    await fixture.signal((signal) => signal.kind === 'database' && signal.use === 'settle' && !signal.ok)
    await expect.poll(() => relay.health().leaseHolds).toBe(false)
    expect(relay.health()).toMatchObject({ state: 'running', live: true, database: { ok: false } })
    const writer = await pool.connect()
    await writer.query('begin read write')
    await writer.query("insert into outbox.events (topic, key, payload) values ('orders', 'k', '2')")
    await writer.query('commit')
    const found = (): number => fixture.signals.filter(({ kind }) => kind === 'found').length
    const seen = found()
    await fixture.when(() => found() > seen + 3)
    expect(fixture.delivered).toEqual(['1', 'slow'])

    await writer.query('set default_transaction_read_only = off')
    await writer.query('alter system reset default_transaction_read_only')
    await writer.query('select pg_reload_conf()')
    writer.release()
    expect(await fixture.deliveries(3)).toEqual(['1', 'slow', '2'])
    await expect.poll(() => fixture.states()).toEqual({ published: 3 })
    await expect.poll(() => relay.health().database.ok).toBe(true)
    const after = (['settle', 'ownership'] as const).map((use) => client.watched?.backend(use))
    expect(after.filter((pid) => pid === undefined || before.includes(pid))).toEqual([])
  }, 180_000)
})

describe('a relay', () => {
  it('does not start where its role or its database is read-only, and names the database', async () => {
    await using fixture = await outboxFixture(undefined, { url: await server.createDatabase() })
    const url = new URL(fixture.url)
    const database = url.pathname.slice(1)
    await fixture.pool.query(`create role reader login superuser`)
    await fixture.pool.query(`alter role reader in database ${database} set default_transaction_read_only = on`)
    url.username = 'reader'
    const refusal = (text: RegExp): object => ({
      code: 'DATABASE_UNREACHABLE',
      message: expect.stringMatching(text) as string,
    })
    await expect(startOn(url.href)).rejects.toMatchObject(
      refusal(new RegExp(`"${database}" at 127.0.0.1:${String(server.port)} is read-only`)),
    )
    await expect(startOn(fixture.url)).resolves.toBeUndefined()
    await fixture.pool.query(`alter database ${database} set default_transaction_read_only = on`)
    await expect(startOn(fixture.url)).rejects.toMatchObject(refusal(/is read-only/))
  })

  it('does not start on a replica, and shows its address', async () => {
    await using primary = await startPostgres()
    await using fixture = await outboxFixture(undefined, { url: await primary.createDatabase('shop') })
    await using standby = await startStandby(primary)
    await fixture.enqueue({ payload: '1' })
    await expect(startOn(standby.url('shop'))).rejects.toMatchObject({
      code: 'DATABASE_UNREACHABLE',
      message: expect.stringContaining(`"shop" at 127.0.0.1:${String(standby.port)} is a replica`) as string,
    })
    expect(await fixture.states()).toEqual({ pending: 1 })
  }, 180_000)

  it('whose connections lead to a replica for a while reads nothing there, and returns to the primary', async () => {
    await using primary = await startPostgres()
    await using wal = await startProxy(primary.port)
    await using address = await startProxy(primary.port)
    const pools: pg.Pool[] = []
    let connects = 0
    await using fixture = await outboxFixture(undefined, {
      alter: (client) => {
        const moving = new pg.Pool({ connectionString: urlAt(address.port), max: 10 })
        moving.on('error', () => undefined)
        pools.push(moving)
        return {
          ...client,
          async connect() {
            const connection = await fromPg(moving).connect()
            connects += 1
            return connection
          },
        }
      },
      url: await primary.createDatabase('shop'),
    })
    await using standby = await startStandby(primary, { via: wal.port })
    await using relay = fixture.relay({ leaseMs: 3000 })
    await relay.start()
    await fixture.enqueue({ key: 'a', payload: '1' }, { key: 'a', payload: Buffer.alloc(9000, 'x') })
    await fixture.deliveries(2)
    await expect.poll(() => fixture.states()).toEqual({ published: 2 })

    // The standby is cut off: a relay that continues to read there never sees new events.
    wal.refuse(true)
    wal.reset()
    address.retarget(standby.port)
    address.reset()
    for (const use of ['find', 'ownership'] as const)
      await fixture.signal((signal) => signal.kind === 'database' && signal.use === use && !signal.ok)
    const seen = connects
    await expect.poll(() => connects).toBeGreaterThan(seen + 3)
    expect(relay.health()).toMatchObject({ state: 'running', live: true, database: { ok: false } })
    // New connections reach the primary; existing ones stay where they are.
    address.retarget(primary.port)
    await fixture.enqueue({ key: 'a', payload: '2' }, { key: 'b', payload: Buffer.alloc(9000, 'y') })
    await fixture.deliveries(4)
    await expect.poll(() => fixture.states()).toEqual({ published: 4 })
    await fixture.outbox.close()
    for (const pool of pools) await pool.end()

    function urlAt(port: number): string {
      return `postgres://postgres@127.0.0.1:${String(port)}/shop`
    }
  }, 180_000)
})
