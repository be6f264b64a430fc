import { exampleEvent } from '@inorder/conformance'
import { createOutbox, fromPg, OutboxError } from '@inorder/core'
import { envelopeFor } from '@inorder/core/cloudevents'
import { freshDatabase } from '@inorder/harness'
import { memoryBroker, memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import { AggregationTemporality, InstrumentType } from '@opentelemetry/sdk-metrics'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { openHandlers } from '../../docs/samples/how-to/background-handlers.ts'
import { cloudEvents, fromKafka, fromSqs, publisher } from '../../docs/samples/how-to/cloudevents.ts'
import { openBilling } from '../../docs/samples/how-to/consume.ts'
import { openConsumer } from '../../docs/samples/how-to/consumer.ts'
import { whatIsWrong } from '../../docs/samples/how-to/diagnose.ts'
import { statusOf } from '../../docs/samples/how-to/errors.ts'
import { openGroups } from '../../docs/samples/how-to/groups.ts'
import { relayTenants } from '../../docs/samples/how-to/many-outboxes.ts'
import { ask, discard, look, replay, requeue, stopAndRelease } from '../../docs/samples/how-to/operate.ts'
import { CurrentPrometheusExporter } from '../../docs/samples/how-to/prometheus-exporter.ts'
import { remindAt, remindNow, remindTomorrow } from '../../docs/samples/how-to/schedule.ts'
import { openSerialised } from '../../docs/samples/how-to/serialise-writes.ts'
import { healthOf, unsafeSettings } from '../../docs/samples/how-to/start-and-stop.ts'
import {
  relayThatNeverGivesUp,
  relayThatSendsOneByOne,
  relayThatStops,
} from '../../docs/samples/how-to/strict-order.ts'
import { openObserved } from '../../docs/samples/how-to/telemetry.ts'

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
  const enqueue = (...events: (readonly [key: string, type: string])[]) =>
    outbox.transaction(pool, (tx) =>
      outbox.enqueue(
        tx,
        events.map(([key, type]) => ({ topic: 'orders', key, type, payload: { type } })),
      ),
    )
  const operator = outbox.operator({ actor: 'test' })
  return { pool, outbox, operator, broker, publisher: memoryPublisher(broker), enqueue }
}

test('the consumer sample applies an event once, although the outbox replays it', async () => {
  const { pool, outbox, operator, broker, publisher, enqueue } = await stand()
  await using billing = openConsumer(pool, memoryReceiver(broker))
  await billing.migrate()
  await billing.start()
  await enqueue(['order-7', 'order.placed'])
  await outbox.relay({ publisher }).drain()
  await operator.replay({ topic: 'orders' })
  await outbox.relay({ publisher }).drain()
  await broker.untilReceived('billing', { signal: AbortSignal.timeout(60_000) })
  expect(await billing.drain()).toMatchObject({ received: 2, duplicates: 1, handled: 1 })
  expect((await pool.query('select order_id from invoices')).rows).toEqual([{ order_id: 'order-7' }])
})

test('the inbox sample runs an effect once, and deletes no recent id', async () => {
  const pool = await database()
  const billing = openBilling(pool)
  onTestFinished(() => billing.close())
  await billing.inbox.migrate()
  const message = { eventId: '0197d3a0-0000-7000-8000-000000000001', key: 'order-7' }
  expect(await billing.consume(message)).toBe('done')
  expect(await billing.consume(message)).toBe('done before')
  expect((await pool.query('select order_id, about from invoices')).rows).toEqual([
    { order_id: 'order-7', about: 'order.placed' },
  ])
  expect(await billing.forget()).toBe(0)
})

test('the operating samples preview a requeue, run it, replay and discard', async () => {
  const { pool, outbox, operator, broker, publisher, enqueue } = await stand()
  const from = new Date(Date.now() - 60_000)
  broker.reject({ key: 'order-7' }, { times: 1, as: 'permanent' })
  await enqueue(['order-7', 'placed'], ['order-7', 'paid'])
  await outbox.relay({ publisher }).drain()
  expect(await look(operator)).toMatchObject({ failed: { count: 1 }, held: { count: 0 } })

  // The cause that the samples name is one of a shop; this broker has its own.
  await pool.query("update outbox.events set last_error = 'unknown currency' where status = 'failed'")
  expect(await ask(operator)).toMatchObject({ dryRun: true, changed: 1 })
  expect(await look(operator)).toMatchObject({ failed: { count: 1 } })
  expect(await requeue(operator)).toMatchObject({ changed: 1, laterPublished: { events: 1 } })
  await outbox.relay({ publisher }).drain()
  expect(broker.to('orders').map(({ type }) => type)).toEqual(['paid', 'placed'])

  expect(await replay(operator, from, new Date(Date.now() + 60_000))).toMatchObject({ changed: 2 })
  const [enqueued] = await enqueue(['order-8', 'placed'])
  expect(await discard(operator, enqueued?.eventId ?? '')).toMatchObject({ changed: 1 })
})

test('the pause sample stops its key during the repair, and no other', async () => {
  const { outbox, operator, broker, publisher, enqueue } = await stand()
  await enqueue(['order-7', 'placed'], ['order-8', 'placed'])
  await stopAndRelease(operator, async () => {
    await outbox.relay({ publisher }).drain()
    expect(broker.to('orders').map(({ key }) => key)).toEqual(['order-8'])
  })
  await outbox.relay({ publisher }).drain()
  expect(broker.to('orders').map(({ key }) => key)).toEqual(['order-8', 'order-7'])
})

test('the scheduling samples delay an event until it is moved forward', async () => {
  const { pool, outbox, operator, broker, publisher } = await stand()
  await outbox.transaction(pool, (tx) => remindTomorrow(outbox, tx))
  await outbox.transaction(pool, (tx) => remindAt(outbox, tx, new Date(Date.now() + 3_600_000)))
  await outbox.relay({ publisher }).drain()
  expect(broker.count).toBe(0)
  await remindNow(operator)
  await outbox.relay({ publisher }).drain()
  expect(broker.to('reminders').map(({ key }) => key)).toEqual(['order-7', 'order-7'])
})

test('the strict samples hold events, never fail them, and publish one at a time', async () => {
  const { pool, operator, broker, publisher, enqueue } = await stand()
  const fault = broker.reject({ key: 'order-7' }, { as: 'permanent' })
  await enqueue(['order-7', 'placed'], ['order-7', 'paid'])
  await relayThatStops(pool, publisher).drain()
  expect(await look(operator)).toMatchObject({ held: { count: 1 }, blocked: { count: 1 } })
  fault.end()
  await operator.requeue({ topic: 'orders' })
  await relayThatSendsOneByOne(pool, memoryPublisher(broker)).drain()
  expect(broker.to('orders').map(({ type }) => type)).toEqual(['placed', 'paid'])
  expect(relayThatNeverGivesUp(pool, publisher).health().state).toBe('new')
})

test('the sample of serialised writes stores its setting for the SQL function', async () => {
  const pool = await database()
  await openSerialised(pool)
  expect((await pool.query('select serialize_writes from outbox.settings')).rows).toEqual([{ serialize_writes: true }])
})

test("the sample handlers send, retry and fail according to the mail server's answer", async () => {
  const pool = await database()
  const answers = [200, 450, 550]
  const sent: string[] = []
  const { outbox, relay } = openHandlers(pool, {
    send: (text) => {
      sent.push(text)
      return Promise.resolve(answers[sent.length - 1] ?? 200)
    },
  })
  onTestFinished(() => outbox.close())
  await outbox.migrate()
  await outbox.transaction(pool, (tx) =>
    outbox.enqueue(
      tx,
      ['one', 'two', 'three'].map((text) => ({
        topic: 'mails',
        key: 'one customer',
        type: 'mail.send',
        payload: Buffer.from(text),
      })),
    ),
  )
  await relay.drain()
  expect(sent).toEqual(['one', 'two'])
  await pool.query('update background.events set available_at = now() where available_at is not null')
  await outbox.transaction(pool, (tx) =>
    outbox.enqueue(tx, { topic: 'mails', key: null, type: 'mail.send', payload: null }),
  )
  await relay.drain()
  expect(sent.slice(0, 3)).toEqual(['one', 'two', 'two'])
  const { failed } = await outbox.operator({ actor: 'test' }).counts()
  expect(failed.count).toBe(2)
})

test('the relay groups of the sample each publish their own topics', async () => {
  const pool = await database()
  const [kafka, queue] = [memoryBroker(), memoryBroker()]
  const { outbox, relays } = openGroups(pool, { kafka: memoryPublisher(kafka), queue: memoryPublisher(queue) })
  onTestFinished(() => outbox.close())
  await outbox.migrate()
  await outbox.transaction(pool, (tx) =>
    outbox.enqueue(
      tx,
      ['orders', 'mails', 'stock'].map((topic) => ({ topic, key: 'a', payload: 1 })),
    ),
  )
  for (const relay of relays) await relay.drain()
  expect([kafka.count, queue.count]).toEqual([2, 1])
})

test('the health sample is ready while a relay runs, and live although its broker is down', async () => {
  const { outbox, broker, publisher } = await stand()
  broker.unavailable()
  const relay = outbox.relay({ publisher })
  expect(healthOf(relay)).toEqual({ live: true, ready: false })
  await relay.start()
  expect(healthOf(relay)).toEqual({ live: true, ready: true })
  await relay.stop()
  expect(await unsafeSettings(memoryPublisher(memoryBroker()))).toEqual([])
})

test('the CloudEvents samples read what the publishers write', () => {
  const event = exampleEvent({ key: 'order-7', payload: Buffer.from('{"total":10}') })
  const { attributesOf, headersOf } = envelopeFor(cloudEvents)
  const expected = { id: event.eventId, type: 'example.shop.order.placed', subject: 'order-7', data: { total: 10 } }
  const record = { key: Buffer.from('order-7'), value: event.payload, headers: headersOf(event) }
  expect(fromKafka(record)).toMatchObject(expected)
  expect(fromKafka({ ...record, value: null })).toBe('tombstone')
  expect(fromSqs(JSON.stringify({ ...attributesOf(event), data: { total: 10 } }))).toMatchObject(expected)
  expect(publisher.validate?.(event)).toBeUndefined()
})

test('the error code sample blames the request only for its event', () => {
  expect(statusOf(new OutboxError('EVENT_INVALID', 'x'))).toBe(400)
  expect(statusOf(new OutboxError('SCHEMA_MISSING', 'x'))).toBe(503)
  expect(statusOf(new Error('x'))).toBe(500)
})

test('the telemetry sample observes its relay, and its exporter keeps gauges unchanged', async () => {
  const { pool, broker, publisher, enqueue } = await stand()
  const observed = openObserved(pool, publisher)
  await enqueue(['order-1', 'placed'])
  await observed.relay.drain()
  await observed.close()
  expect(broker.count).toBe(1)
  const exporter = new CurrentPrometheusExporter({ preventServerStart: true })
  expect(exporter.selectAggregationTemporality(InstrumentType.OBSERVABLE_GAUGE)).toBe(AggregationTemporality.DELTA)
  expect(exporter.selectAggregationTemporality(InstrumentType.COUNTER)).toBe(AggregationTemporality.CUMULATIVE)
})

test('the doctor sample reports findings, and nothing when all is well', async () => {
  const { pool, outbox, publisher, enqueue } = await stand()
  await enqueue(['order-1', 'order.placed'])
  const isRelay = ({ id }: { id: string }): boolean => id === 'relays' || id === 'publisher'
  expect((await whatIsWrong(pool, publisher)).filter(isRelay)).toMatchObject([{ id: 'relays', severity: 'error' }])
  const relay = outbox.relay({ publisher })
  await relay.start()
  expect((await whatIsWrong(pool, memoryPublisher(memoryBroker()))).filter(isRelay)).toEqual([])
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
