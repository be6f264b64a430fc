import { fromPg } from '@inorder/core'
import { type ConsumerOptions, createConsumer, permanent } from '@inorder/core/consumer'
import { memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import { SpanKind, SpanStatusCode, trace } from '@opentelemetry/api'
import type pg from 'pg'
import { describe, expect, it } from 'vitest'
import { traceHandler } from '../src/index.ts'
import { event } from './event.ts'
import { type TelemetryFixture, telemetryFixture } from './telemetry-fixture.ts'
import { valueOf } from './value-of.ts'

const soon = (): { signal: AbortSignal } => ({ signal: AbortSignal.timeout(20_000) })

type Options = Pick<ConsumerOptions<pg.ClientBase, pg.Pool>, 'handlers' | 'traceHandler'>

async function consumerOf({ pool, broker }: TelemetryFixture, name: string, options: Options) {
  const receiver = memoryReceiver(broker)
  const consumer = createConsumer({
    name,
    client: fromPg(pool),
    db: pool,
    receiver,
    backoffMinMs: 0,
    concurrency: 2,
    ...options,
  })
  await consumer.migrate()
  return consumer
}

describe('a consumer', () => {
  it.each(['the export', 'the member'])(
    'continues the trace of the enqueue in each attempt, with %s',
    async (which) => {
      await using fixture = await telemetryFixture()
      const { outbox, pool, broker, tracer, spans, telemetry } = fixture
      if (which === 'the export') trace.setGlobalTracerProvider(fixture.tracerProvider)
      await using billing = await consumerOf(fixture, 'billing', {
        traceHandler: which === 'the export' ? traceHandler : telemetry.traceHandler,
        handlers: {
          async 'order.placed'({ key, attempt }, { tx }) {
            if (key === 'untraced') return
            if (attempt === 1) throw new RangeError('private text')
            await tx.query('select')
            await outbox.enqueue(tx, { topic: 'invoices', key, payload: 1 })
          },
        },
      })
      const enqueue = (key: string): Promise<{ eventId: string }> =>
        outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', type: 'order.placed', key, payload: 1 }))
      const [business, { eventId }] = await tracer.startActiveSpan(
        'place order',
        async (span) => [span.spanContext(), await enqueue('private key')] as const,
      )
      await enqueue('untraced')
      await outbox.relay({ publisher: fixture.publisher() }).drain()
      await tracer.startActiveSpan('start of the process', () => billing.start())
      await broker.untilReceived('billing', soon())
      await billing.drain()

      const all = spans.getFinishedSpans().filter(({ name }) => name === 'process orders')
      const traced = all.filter((span) => span.spanContext().traceId === business.traceId)
      expect(all.filter((span) => !traced.includes(span)).map((span) => span.parentSpanContext)).toEqual([undefined])
      const attributes = {
        'messaging.system': 'inorder',
        'messaging.operation.name': 'process',
        'messaging.operation.type': 'process',
        'messaging.destination.name': 'orders',
        'messaging.consumer.group.name': 'billing',
        'messaging.message.id': eventId,
        'inorder.handler': 'order.placed',
      }
      expect(traced.map((span) => [span.kind, span.parentSpanContext?.spanId, span.status, span.attributes])).toEqual([
        [
          SpanKind.CONSUMER,
          business.spanId,
          { code: SpanStatusCode.ERROR, message: 'RangeError' },
          { ...attributes, 'error.type': 'RangeError' },
        ],
        [SpanKind.CONSUMER, business.spanId, { code: SpanStatusCode.UNSET }, attributes],
      ])
      const { rows } = await pool.query("select headers from outbox.events where topic = 'invoices'")
      const traceparent = `00-${business.traceId}-${String(traced[1]?.spanContext().spanId)}-01`
      expect(rows).toEqual([{ headers: { traceparent } }])
    },
  )

  it('has metrics of its messages, its handlers and its backlog, which leave other consumers out', async () => {
    await using fixture = await telemetryFixture({ schema: 'inbox_billing', sampleMs: 100 })
    const { broker } = fixture
    const handlers: Options['handlers'] = { orders: ({ key }) => (key === 'bad' ? Promise.reject(permanent()) : 0) }
    await using billing = await consumerOf(fixture, 'billing', { handlers })
    await using audit = await consumerOf(fixture, 'audit', { handlers })
    const publisher = memoryPublisher(broker)
    await publisher.connect(soon().signal)
    const createdAt = new Date(Date.now() - 3_600_000)
    const events = ['good', 'bad', 'bad'].map((key) => event({ eventId: crypto.randomUUID(), key, createdAt }))
    await publisher.publish([...events, ...events.slice(0, 2)], soon().signal)
    broker.addForeign('orders', 'hello')
    for (const consumer of [billing, audit]) {
      await consumer.start()
      await broker.untilReceived(consumer.name, soon())
      await consumer.drain()
    }

    let text = ''
    const value = (name: string, labels = {}): number | undefined =>
      valueOf(text, name, { outbox: 'inbox_billing', ...labels })
    const states = async (): Promise<unknown> => {
      text = await fixture.metrics()
      return ['ready', 'held', 'blocked'].map((state) => value('outbox_events', { state }))
    }
    await expect.poll(states).toEqual([0, 2, 1])
    expect(value('outbox_inbox_received_total')).toBe(6)
    expect(value('outbox_inbox_duplicates_total')).toBe(2)
    expect(value('outbox_inbox_unreadable_total')).toBe(1)
    expect(value('outbox_publish_attempts_total', { outcome: 'acknowledged' })).toBe(1)
    expect(value('outbox_publish_attempts_total', { outcome: 'permanent' })).toBe(2)
    expect(value('outbox_relays_alive')).toBe(1)
    expect(value('outbox_handler_events_total', { handler: 'orders', outcome: 'failed' })).toBe(1)
    expect(text).not.toContain('handler="otherwise"')
    // Only the lag of the handler includes the hour before the event reached the inbox.
    expect(['1800', '7200'].map((le) => value('outbox_handler_lag_seconds_bucket', { le }))).toEqual([0, 1])
    expect(value('outbox_delivery_lag_seconds_bucket', { le: '300' })).toBe(1)
    expect(value('outbox_oldest_pending_age_seconds')).toBeLessThan(300)
  })

  it('shows the status of its receiver while it runs', async () => {
    await using fixture = await telemetryFixture({ schema: 'inbox_billing' })
    await using billing = await consumerOf(fixture, 'billing', { handlers: { orders: () => undefined } })
    const status = async (): Promise<unknown> => {
      const text = await fixture.metrics()
      return ['connecting', 'receiving'].map((each) => valueOf(text, 'outbox_receiver_status', { status: each }))
    }
    await billing.start()
    await expect.poll(status).toEqual([0, 1])
    const outage = fixture.broker.unavailable()
    await expect.poll(status).toEqual([1, 0])
    outage.end()
    await expect.poll(status).toEqual([0, 1])
    await billing.stop()
    expect(await status()).toEqual([undefined, undefined])
  })
})
