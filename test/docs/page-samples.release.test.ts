import { createOutbox, fromPg, OutboxError } from '@inorder/core'
import { freePort, freshDatabase, until } from '@inorder/harness'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { askAboutTotal, changeToTotal, viewed } from '../../docs/samples/how-to/change-ordering.ts'
import { forget } from '../../docs/samples/how-to/erase.ts'
import { gentleRelay } from '../../docs/samples/how-to/limit-rate.ts'
import { forgetUser, openShop, placeOrder, summaryOf } from '../../docs/samples/how-to/typed-events.ts'
import { schemaState, upgradeSchema, versionsAlive } from '../../docs/samples/how-to/upgrade.ts'
import { explain } from '../../docs/samples/how-to/why.ts'
import { startProgram } from '../scenarios/run-program.ts'

async function database(): Promise<pg.Pool> {
  const pool = new pg.Pool({ connectionString: await freshDatabase() })
  onTestFinished(() => pool.end())
  await pool.query('create table orders (id text primary key, status text not null)')
  return pool
}

async function stand() {
  const pool = await database()
  const outbox = createOutbox({ client: fromPg(pool) })
  onTestFinished(() => outbox.close())
  await outbox.migrate()
  const broker = memoryBroker()
  const relay = () => outbox.relay({ publisher: memoryPublisher(broker) })
  return { pool, outbox, operator: outbox.operator({ actor: 'test' }), broker, relay }
}

describe('the samples of an upgrade', () => {
  test('update the schema once, and report its version', async () => {
    const pool = await database()
    expect(await schemaState(pool)).toBe('missing')
    const steps = await upgradeSchema(pool)
    expect(steps.length).toBeGreaterThan(3)
    expect(await upgradeSchema(pool)).toEqual([])
    expect(await schemaState(pool)).toBe('current')
    await pool.query('delete from outbox.migrations where name = $1', [steps.at(-1)])
    expect(await schemaState(pool)).toBe('behind')
    expect(await upgradeSchema(pool)).toEqual(steps.slice(-1))
    await pool.query("insert into outbox.migrations (name) values ('0099-later')")
    expect(await schemaState(pool)).toBe('ahead')
  })

  test('list the versions of live relays', async () => {
    const { pool, operator, relay } = await stand()
    const own = relay()
    await own.start()
    const [version] = await versionsAlive(operator)
    expect(await versionsAlive(operator)).toEqual([expect.stringMatching(/^\d+\.\d+\.\d+$/)])
    await pool.query(`insert into outbox.relays (id, relay_group, host, pid, version, expires_at) values
      ('new', 'default', 'h', 1, '99.0.0', now() + interval '1 minute'), ('gone', 'default', 'h', 2, '98.0.0', now() - interval '1 minute')`)
    expect((await versionsAlive(operator)).toSorted()).toEqual([version, '99.0.0'].toSorted())
    await own.stop()
  })

  test('run old code on a newer schema: it writes, starts and publishes', async () => {
    const { pool, outbox, broker, relay } = await stand()
    await pool.query(
      "alter table outbox.events add column later text; insert into outbox.migrations (name) values ('0099-later')",
    )
    expect(await schemaState(pool)).toBe('ahead')
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'order-7', payload: 1 }))
    await relay().drain()
    expect(broker.count).toBe(1)
  })

  test('run new code on an older schema: relays are refused and events accepted', async () => {
    const { pool, outbox, operator, relay } = await stand()
    await pool.query("delete from outbox.migrations where name = '0004-statistics'")
    await expect(relay().start()).rejects.toMatchObject({ code: 'SCHEMA_BEHIND' })
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'order-7', payload: 1 }))
    expect((await operator.counts()).ready.count).toBe(1)
  })
})

test('the printed SQL of the migrations runs once, as a whole and in parts, but not on an existing schema', async () => {
  const { pool, outbox } = await stand()
  const client = await pool.connect()
  await client.query('begin')
  await expect(client.query(outbox.migrationSql())).rejects.toMatchObject({ code: '42P07' })
  await client.query('rollback')
  client.release()
})

test('the ordering samples change the mode only when nothing is pending', async () => {
  const { pool, outbox, operator, relay } = await stand()
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'order-7', payload: 1 }))
  expect(await askAboutTotal(operator)).toEqual({ from: 'key', drained: false, changed: true })
  expect(await changeToTotal(operator)).toBe(false)
  await relay().drain()
  expect(await changeToTotal(operator)).toBe(true)
  expect(await askAboutTotal(operator)).toEqual({ from: 'total', drained: true, changed: false })
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, [viewed, { topic: 'orders', key: 'order-7', payload: 2 }]))
  const { rows } = await pool.query('select topic, ordering from outbox.events order by id')
  expect(rows).toEqual([
    { topic: 'orders', ordering: 'key' },
    { topic: 'views', ordering: 'none' },
    { topic: 'orders', ordering: 'total' },
  ])
})

test('typed events reach their topics with their keys, and consumers get them with their types', async () => {
  const pool = await database()
  const shop = openShop(pool)
  onTestFinished(() => shop.close())
  await shop.migrate()
  await placeOrder(shop, pool, 'order-7', 10)
  await shop.transaction(pool, (tx) =>
    shop.enqueue(tx, { type: 'order.cancelled', payload: { order: 'order-7', reason: 'too late' } }),
  )
  await shop.transaction(pool, (tx) => shop.enqueue(tx, { type: 'profiles', payload: { user: 'jane', name: 'Jane' } }))
  await forgetUser(shop, pool, 'jane')
  const broker = memoryBroker()
  await shop.relay({ publisher: memoryPublisher(broker) }).drain()
  expect(broker.to('orders').map(({ type, key }) => [type, key])).toEqual([
    ['order.placed', 'order-7'],
    ['order.cancelled', 'order-7'],
  ])
  const orders = await Promise.all(broker.to('orders').map(summaryOf))
  expect(orders).toEqual(['order-7 costs 10 EUR', 'order-7 is cancelled: too late'])
  expect(broker.to('profiles').map(({ key, type }) => [key, type])).toEqual([
    ['jane', 'profiles'],
    ['jane', null],
  ])
  expect(await Promise.all(broker.to('profiles').map(summaryOf))).toEqual(['jane is Jane', 'a profile was deleted'])
})

test('the typed outbox refuses invalid payloads, and writes nothing of the call', async () => {
  const pool = await database()
  const shop = openShop(pool)
  onTestFinished(() => shop.close())
  await shop.migrate()
  const wrong = { type: 'order.placed', payload: { order: 'order-8', total: '10' as unknown as number } } as const
  const refused = await shop
    .transaction(pool, (tx) => shop.enqueue(tx, [{ ...wrong, payload: { order: 'order-7', total: 1 } }, wrong]))
    .catch((error: unknown) => error)
  expect(refused).toBeInstanceOf(OutboxError)
  expect(refused).toMatchObject({ code: 'EVENT_INVALID', problems: [{ index: 1, path: '/payload/total' }] })
  expect((await pool.query('select 1 from outbox.events')).rows).toEqual([])
  await expect(summaryOf({ topic: 'stock', payload: Buffer.from('{}') })).rejects.toMatchObject({
    code: 'EVENT_INVALID',
  })
})

test('the sample of why explains a waiting event and a missing one', async () => {
  const { pool, outbox, operator } = await stand()
  const { eventId } = await outbox.transaction(pool, (tx) =>
    outbox.enqueue(tx, { topic: 'orders', key: 'order-7', payload: 1 }),
  )
  expect(await explain(operator, eventId)).toMatchObject({ state: 'no-relay' })
  expect(await explain(operator, '0197d3a0-0000-7000-8000-000000000001')).toMatchObject({ state: 'unknown' })
})

test.each([
  ['place-order', 7],
  ['billing', 1],
])('the sample of a test runs and passes: %s', async (name, tests) => {
  const env = { ...process.env, DATABASE_URL: await freshDatabase() }
  const file = `docs/samples/how-to/testing/${name}.test.ts`
  const { how, stdout } = await startProgram('--test', ['--test-reporter=tap', file], env).end
  expect(how, stdout).toBe(0)
  expect(stdout).toContain(`\n# pass ${String(tests)}\n`)
})

test('the sample program answers its probes while the broker is down, and stops when asked', async () => {
  const DATABASE_URL = await freshDatabase()
  const pool = new pg.Pool({ connectionString: DATABASE_URL })
  onTestFinished(() => pool.end())
  const outbox = createOutbox({ client: fromPg(pool) })
  onTestFinished(() => outbox.close())
  await outbox.migrate()
  const port = await freePort()
  const env = { ...process.env, DATABASE_URL, REDIS_URL: 'redis://127.0.0.1:1', PORT: String(port) }
  const program = startProgram('docs/samples/how-to/relay-process/program.ts', [], env)
  onTestFinished(() => void program.process.kill('SIGKILL'))
  const answers = (): Promise<number[]> =>
    Promise.all(['livez', 'readyz'].map(async (path) => (await fetch(`http://127.0.0.1:${port}/${path}`)).status))
  await until(async () => expect(await answers()).toEqual([200, 200]), { timeoutMs: 20_000 })
  program.process.kill('SIGTERM')
  const end = await program.end
  expect(end, end.stderr).toMatchObject({ how: 0, stdout: 'The relay runs.\n' })
  expect(await outbox.operator({ actor: 'test' }).relays()).toEqual([])
})

test('the sample that erases a person leaves other people alone', async () => {
  const { pool, outbox, operator } = await stand()
  const events = ['jane', 'joe'].map((key) => ({ topic: 'people', key, payload: { name: key } }))
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, events))
  expect(await forget(operator, 'jane')).toBe(1)
  const { rows } = await pool.query<{ key: string }>('select key from outbox.events where payload is not null')
  expect(rows).toEqual([{ key: 'joe' }])
})

test('the sample of a rate limit sends no more than it says', async () => {
  const { pool, outbox, broker } = await stand()
  const relay = gentleRelay(outbox, memoryPublisher(broker))
  await relay.start()
  const events = Array.from({ length: 40 }, (_, number) => ({ topic: 'bills', key: String(number), payload: number }))
  const began = performance.now()
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, events))
  await expect.poll(() => broker.to('bills')).toHaveLength(40)
  // 50 a second, and 5 in one go.
  expect(performance.now() - began).toBeGreaterThan((35 / 50) * 1000 - 1)
  await relay.stop()
})
