import { createOutbox, fromPg } from '@inorder/core'
import { freshDatabase, startPostgres } from '@inorder/harness'
import { type MemoryBroker, memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { changeOrder, moveOrder, relayShards, type Shard } from '../../docs/samples/how-to/several-servers.ts'

function openPool(url: string): pg.Pool {
  const pool = new pg.Pool({ connectionString: url })
  // A killed server also ends connections that are in use.
  pool.on('error', () => undefined).on('connect', (client) => client.on('error', () => undefined))
  onTestFinished(() => pool.end())
  return pool
}

async function openShard(url: string, orders: readonly string[]): Promise<Shard> {
  const pool = openPool(url)
  const outbox = createOutbox({ client: fromPg(pool) })
  onTestFinished(() => outbox.close())
  await outbox.migrate()
  await pool.query('create table orders (id text primary key, status text, moving boolean not null default false)')
  await pool.query('insert into orders (id) select unnest($1::text[])', [orders])
  return { pool, outbox }
}

function startRelays(urls: Record<string, string>, broker: MemoryBroker): ReturnType<typeof relayShards> {
  const pools = Object.fromEntries(Object.entries(urls).map(([name, url]) => [name, openPool(url)]))
  return relayShards(pools, memoryPublisher(broker))
}

function typesOf(broker: MemoryBroker, key: string): (string | null)[] {
  return broker.deliveries.filter((delivery) => delivery.key === key).map(({ type }) => type)
}

async function committedTypes({ pool }: Shard, key: string): Promise<string[]> {
  const sql = 'select type from outbox.events where key = $1 order by id'
  return (await pool.query<{ type: string }>(sql, [key])).rows.map(({ type }) => type)
}

/** Changes an order again and again, also after errors. */
async function keepWriting(shard: Shard, key: string, stopped: AbortSignal): Promise<void> {
  for (let number = 1; !stopped.aborted; number++) await changeOrder(shard, key, String(number)).catch(() => false)
}

test('every key stays in order while one of three servers is killed, and the other two are not disturbed', async () => {
  await using a = await startPostgres()
  await using b = await startPostgres()
  await using c = await startPostgres()
  const urls = { a: a.url(), b: b.url(), c: c.url() }
  const keysOf = (name: string): string[] => [1, 2, 3].map((number) => `${name}-${String(number)}`)
  const shards = await Promise.all(
    Object.entries(urls).map(async ([name, url]) => ({ name, ...(await openShard(url, keysOf(name))) })),
  )
  const broker = memoryBroker()
  await using relays = await startRelays(urls, broker)
  const unavailable = (): string[] => relays.health().unavailable.map(({ outbox }) => outbox)
  const seenUnavailable = new Set<string>()

  async function deliversMore(...names: string[]): Promise<void> {
    const before = names.flatMap(keysOf).map((key) => ({ key, count: typesOf(broker, key).length }))
    await expect
      .poll(() => {
        for (const name of unavailable()) seenUnavailable.add(name)
        return before.filter(({ key, count }) => typesOf(broker, key).length < count + 20)
      })
      .toEqual([])
  }

  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  const writers = shards.flatMap((shard) => keysOf(shard.name).map((key) => keepWriting(shard, key, stop.signal)))
  await deliversMore('a', 'b', 'c')

  // The server dies with one batch in flight, whose outcome the relay cannot store.
  const hung = broker.hang({ match: { key: 'b-1' } })
  await expect.poll(() => hung.hits).toBeGreaterThan(0)
  await b.kill()
  hung.end()
  await expect.poll(unavailable).toEqual(['b'])
  await deliversMore('a', 'c')

  await b.restart()
  await expect.poll(unavailable).toEqual([])
  await deliversMore('a', 'b', 'c')
  stop.abort()
  await Promise.all(writers)

  for (const shard of shards) {
    for (const key of keysOf(shard.name)) {
      const committed = await committedTypes(shard, key)
      // Only the killed server may cause duplicates.
      const arrived = (): unknown[] => (shard.name === 'b' ? [...new Set(typesOf(broker, key))] : typesOf(broker, key))
      await expect.poll(arrived).toEqual(committed)
    }
  }
  expect([...seenUnavailable]).toEqual(['b'])
})

test('a key that moves to another server stays in order, because the move waits for the old outbox', async () => {
  const urls = { from: await freshDatabase(), to: await freshDatabase() }
  const [from, to] = [await openShard(urls.from, ['order-7']), await openShard(urls.to, [])]
  const broker = memoryBroker()
  await using _newRelays = await startRelays({ to: urls.to }, broker)
  await changeOrder(from, 'order-7', 'placed')
  await changeOrder(from, 'order-7', 'paid')

  // The old outbox has no relay yet, so the move has to wait, and no shard takes a change.
  await expect(moveOrder('order-7', from, to, AbortSignal.abort())).rejects.toMatchObject({ name: 'AbortError' })
  expect(await changeOrder(from, 'order-7', 'lost')).toBe(false)
  expect(await changeOrder(to, 'order-7', 'early')).toBe(false)

  const moved = moveOrder('order-7', from, to, new AbortController().signal)
  await using _oldRelays = await startRelays({ from: urls.from }, broker)
  await expect.poll(() => changeOrder(to, 'order-7', 'shipped')).toBe(true)
  await moved
  await expect.poll(() => typesOf(broker, 'order-7')).toEqual(['order.placed', 'order.paid', 'order.shipped'])
  expect((await from.pool.query('select from orders')).rowCount).toBe(0)
})
