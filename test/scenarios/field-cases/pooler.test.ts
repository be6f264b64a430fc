import { createOutbox, fromPg, type Outbox, type PgClient, type PgPool, type RelaySignal } from '@inorder/core'
import { relayMany } from '@inorder/core/many'
import { available, type PgBouncerServer, type PostgresServer, startPgBouncer, startPostgres } from '@inorder/harness'
import { type MemoryBroker, memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { json } from './application-fixture.ts'

describe.skipIf(!available('pgbouncer'))('through a pooler in transaction mode', () => {
  let server: PostgresServer
  let pooler: PgBouncerServer
  let database: string
  const pools: pg.Pool[] = []

  /** Fewer server sessions than clients, so that each transaction runs on another one than the last. */
  beforeAll(async () => {
    server = await startPostgres()
    pooler = await startPgBouncer({ port: server.port, settings: { default_pool_size: '6' } })
    database = new URL(await server.createDatabase()).pathname.slice(1)
  })
  afterAll(async () => {
    await Promise.all(pools.map((pool) => pool.end()))
    await pooler.stop()
    await server.stop()
  })

  function open(url = pooler.url(database)): pg.Pool {
    const pool = new pg.Pool({ connectionString: url, max: 20 })
    pool.on('error', () => undefined)
    pools.push(pool)
    return pool
  }

  function connect(): { readonly pool: pg.Pool; readonly outbox: Outbox<PgClient, PgPool | PgClient> } {
    const pool = open()
    return { pool, outbox: createOutbox({ client: fromPg(pool), serializeWrites: true }) }
  }

  async function numberOf(sql: string): Promise<number> {
    const { rows } = await direct().query<{ n: string }>(`select count(*) n from ${sql}`)
    return Number(rows[0]?.n)
  }
  let own: pg.Pool | undefined
  const direct = (): pg.Pool => (own ??= open(server.url(database)))

  const locks = (): Promise<number> =>
    numberOf(
      `pg_locks where locktype = 'advisory' and database = (select oid from pg_database where datname = current_database())`,
    )

  it('serialized writers and two relays deliver everything once and in order, and no lock remains', async () => {
    const { pool, outbox } = connect()
    await outbox.migrate()
    const broker = memoryBroker()
    const signals: RelaySignal[] = []
    const others = [connect(), connect()]
    const relays = others.map((each) =>
      each.outbox.relay({
        publisher: memoryPublisher(broker),
        leaseMs: 3000,
        onSignal: (signal) => void signals.push(signal),
      }),
    )
    for (const relay of relays) await relay.start()
    const committed: string[][] = []
    await Promise.all(
      Array.from({ length: 8 }, async (_, writer) => {
        for (let n = 0; n < 25; n++) {
          await outbox.transaction(pool, async (tx) => {
            const name = `${String(writer)}.${String(n)}`
            await outbox.enqueue(tx, [
              { topic: 'orders', key: 'hot', payload: name },
              { topic: 'orders', key: `k${String(writer)}`, payload: name },
            ])
            ;(committed[writer] ??= []).push(name)
          })
        }
      }),
    )
    await broker.until(({ count }) => count === 400, { signal: AbortSignal.timeout(30_000) })
    for (const relay of relays) await relay.drain()
    expect(broker.deliveries).toHaveLength(400)
    for (const [writer, names] of committed.entries()) expect(payloadsOf(broker, `k${String(writer)}`)).toEqual(names)
    const { rows } = await direct().query<{ payload: Buffer }>(
      "select payload from outbox.events where key = 'hot' order by id",
    )
    expect(payloadsOf(broker, 'hot')).toEqual(rows.map(({ payload }) => JSON.parse(payload.toString()) as unknown))
    for (const relay of relays) expect(relay.health()).toMatchObject({ state: 'running', database: { ok: true } })
    expect(await locks()).toBe(0)
    for (const relay of relays) await relay.stop()
    for (const each of others) await each.outbox.close()
    await outbox.close()
    // The broken transaction of a relay would keep a server session for itself.
    expect(
      await numberOf("pg_stat_activity where datname = current_database() and state like 'idle in transaction%'"),
    ).toBe(0)
    expect(await locks()).toBe(0)
    expect(signals.filter(({ kind }) => kind === 'fault' || kind === 'lease-lost')).toEqual([])
  }, 60_000)

  it.each([
    ['relay', { pool_mode: 'transaction' }, false],
    ['relay', { pool_mode: 'transaction', server_round_robin: '1' }, false],
    ['relay', { pool_mode: 'session' }, true],
    ['relayMany', { pool_mode: 'transaction' }, false],
    ['relayMany', { pool_mode: 'session' }, true],
  ])('a %s behind a pooler with %j listens: %s', async (kind, settings, listens) => {
    await using own = await startPgBouncer({ port: server.port, settings })
    const pool = new pg.Pool({ connectionString: own.url(database) }).on('error', () => undefined)
    const sent: string[] = []
    const plain = fromPg(pool)
    const client: typeof plain = {
      ...plain,
      async connect() {
        const connection = await plain.connect()
        return { ...connection, run: (statement) => (sent.push(statement.text), connection.run(statement)) }
      },
    }
    const outbox = createOutbox({ client, schema: 'listening' })
    await outbox.migrate()
    await pool.query("select listening.enqueue('orders')")
    const broker = memoryBroker()
    const publisher = memoryPublisher(broker)
    const outboxes = [{ client, schema: 'listening' }]
    const relay = kind === 'relay' ? outbox.relay({ publisher }) : relayMany({ outboxes, publisher })
    await relay.start()
    await broker.until(({ count }) => count === 1, { signal: AbortSignal.timeout(30_000) })
    await relay.stop()
    await pool.end()
    expect(sent.some((text) => text.startsWith('listen '))).toBe(listens)
  })
})

function payloadsOf(broker: MemoryBroker, key: string): unknown[] {
  return broker.deliveries.filter((delivery) => delivery.key === key).map(json)
}
