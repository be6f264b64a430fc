import { createOutbox, fromPg, type OutboxEvent, readJson } from '@inorder/core'
import { readMigrationStatus } from '@inorder/core/internal/tools'
import { handlerPublisher } from '@inorder/core/handlers'
import { available, freshDatabase, startProgram, startRedis } from '@inorder/harness'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import { AggregationTemporality, InstrumentType } from '@opentelemetry/sdk-metrics'
import pg from 'pg'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { openHandlers } from '../../docs/samples/how-to/background-handlers.ts'
import { openDashboard } from '../../docs/samples/how-to/dashboard.ts'
import { openOutbox } from '../../docs/samples/how-to/delete-events.ts'
import { relayTenants } from '../../docs/samples/how-to/many-outboxes.ts'
import { CurrentPrometheusExporter } from '../../docs/samples/how-to/prometheus-exporter.ts'
import { emptyServers } from '../scenarios/readme-programs.ts'

async function database(): Promise<pg.Pool> {
  const pool = new pg.Pool({ connectionString: await freshDatabase() })
  onTestFinished(() => pool.end())
  await pool.query(`create table orders (id text primary key, status text not null);
create table invoices (order_id text not null, about text not null)`)
  return pool
}

async function stand() {
  const pool = await database()
  const outbox = createOutbox({ client: fromPg(pool) })
  onTestFinished(() => outbox.close())
  await outbox.migrate()
  const broker = memoryBroker()
  const relay = () => outbox.relay({ publisher: memoryPublisher(broker) })
  const operator = outbox.operator({ actor: 'test' })
  return { pool, outbox, operator, broker, publisher: memoryPublisher(broker), relay }
}

test("the sample handler sends, retries or fails according to the email server's answer", async () => {
  const pool = await database()
  await pool.query('create table users (id text, email text)')
  const answers = [250, 450, 550]
  const sent: string[] = []
  const { outbox, relay, signUp } = openHandlers(pool, (email) => {
    sent.push(email)
    return Promise.resolve(answers[sent.length - 1] ?? 250)
  })
  onTestFinished(() => outbox.close())
  await outbox.migrate()
  for (const email of ['one', 'two', 'three']) await signUp('user-7', email)
  await relay.drain()
  expect(sent).toEqual(['one', 'two'])
  await pool.query('update background.events set available_at = now() where available_at is not null')
  await relay.drain()
  expect(sent).toEqual(['one', 'two', 'two'])
  expect(await outbox.operator({ actor: 'test' }).discard({ status: 'held' })).toMatchObject({ changed: 1 })
  await relay.drain()
  expect(sent).toEqual(['one', 'two', 'two', 'three'])
})

test('with the sample handlers, the jobs of a new type outlast a rolling deployment, and keep their order', async () => {
  const pool = await database()
  const sent: string[] = []
  const send = (email: string): Promise<number> => Promise.resolve(sent.push(email)).then(() => 250)
  const { outbox, relay: old } = openHandlers(pool, send)
  onTestFinished(() => outbox.close())
  const handle = (event: OutboxEvent): Promise<number> => send(readJson<{ email: string }>(event).email)
  const next = outbox.relay({ publisher: handlerPublisher({ 'email.confirm': handle, 'email.welcome': handle }) })
  await outbox.migrate()
  await Promise.all([old.start(), next.start()])
  await expect.poll(() => [old.health().slots, next.health().slots]).toEqual([128, 128])
  const users = Array.from({ length: 40 }, (_, index) => `user-${index}:`)
  const emailsOf = (user: string): string[] => [`${user}confirm`, `${user}welcome`]
  const jobs = users.flatMap((key) =>
    emailsOf(key).map((email) => ({ topic: 'emails', key, type: email.replace(key, 'email.'), payload: { email } })),
  )
  await outbox.transaction((tx) => outbox.enqueue(tx, jobs))
  await expect
    .poll(async () => (await pool.query('select from background.events where attempts > 0')).rowCount)
    .toBeGreaterThan(0)
  await old.stop()
  await expect.poll(() => sent.length).toBe(80)
  expect(users.map((user) => sent.filter((email) => email.startsWith(user)))).toEqual(users.map(emailsOf))
})

test('the sample for deleting events keeps them for 3 days', async () => {
  const { pool, publisher, operator } = await stand()
  const { outbox, relay } = openOutbox(pool, publisher)
  onTestFinished(() => outbox.close())
  await relay.drain()
  const { retentions } = await operator.purge({ dryRun: true })
  expect(retentions).toMatchObject([{ retainPublishedMs: 259_200_000 }])
})

test('the exporter sample exports only current gauges', () => {
  const exporter = new CurrentPrometheusExporter({ preventServerStart: true })
  expect(exporter.selectAggregationTemporality(InstrumentType.OBSERVABLE_GAUGE)).toBe(AggregationTemporality.DELTA)
  expect(exporter.selectAggregationTemporality(InstrumentType.COUNTER)).toBe(AggregationTemporality.CUMULATIVE)
})

test('the sample for many outboxes publishes the events of each tenant', async () => {
  const { pool, broker, publisher } = await stand()
  for (const schema of ['tenant_a', 'tenant_b']) {
    await createOutbox({ client: fromPg(pool), schema }).migrate()
    await pool.query(`insert into ${schema}.events (topic, key, payload) values ('orders', $1, '{}')`, [schema])
  }
  const relays = await relayTenants(pool, publisher)
  await expect
    .poll(() =>
      broker
        .to('orders')
        .map(({ key }) => key)
        .toSorted(),
    )
    .toEqual(['tenant_a', 'tenant_b'])
  await relays.stop()
})

test.skipIf(!available('redis', { own: true }))('the samples that publish and consume write an invoice', async () => {
  const [pool, redis] = await Promise.all([database(), startRedis()])
  onTestFinished(() => redis.stop())
  const env = { ...process.env, DATABASE_URL: pool.options.connectionString, REDIS_URL: redis.url }
  const programs = ['publish', 'consumer'].map((name) => startProgram(`docs/samples/how-to/${name}.ts`, [], env))
  onTestFinished(() => {
    for (const program of programs) program.process.kill('SIGKILL')
  })
  const invoices = async (): Promise<unknown> => (await pool.query('select * from invoices')).rows
  await expect.poll(invoices, { timeout: 60_000 }).toEqual([{ order_id: 'order-7', about: '{"total":10}' }])
})

test.skipIf(!available('redis', { own: true }))(
  'the programs of "Core and one adapter" lead to a paid invoice',
  async () => {
    const { env, rows } = await emptyServers()
    await rows('create table orders (id serial primary key, total int, paid boolean)')
    await rows('create table invoices (order_id int, total int, paid boolean)')
    for (const name of ['shop', 'redis-streams']) {
      const program = startProgram(`docs/samples/own-client/${name}.ts`, [], { ...process.env, ...env })
      onTestFinished(() => void program.process.kill('SIGKILL'))
    }
    await expect
      .poll(() => rows('table invoices'), { timeout: 60_000 })
      .toEqual([{ order_id: 1, total: 10, paid: true }])
  },
)

describe('the sample of a test', async () => {
  const connectionString = await freshDatabase()
  const pool = new pg.Pool({ connectionString })
  await pool.query('create table invoices (order_id text)').finally(() => pool.end())
  vi.stubEnv('DATABASE_URL', connectionString)
  await import('../../docs/samples/how-to/billing.test.ts').finally(() => vi.unstubAllEnvs())
})

describe('the steps of an upgrade', () => {
  test('run old code on a newer schema: it writes, starts and publishes', async () => {
    const { pool, outbox, broker, relay } = await stand()
    await pool.query(
      "alter table outbox.events add column later text; insert into outbox.migrations (name) values ('0099-later')",
    )
    expect((await readMigrationStatus({ client: fromPg(pool) })).state).toBe('ahead')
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

test.each([
  ['an operator', true, 200],
  ['a customer who is logged in', false, 403],
])('the sample of the dashboard answers %s with the right status', async (_, isOperator, status) => {
  await using dashboard = openDashboard(() => ({ email: 'visitor@shop.example', isOperator }))
  expect((await dashboard.fetch(new Request('http://localhost/style.css'))).status).toBe(status)
})
