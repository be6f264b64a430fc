import { createMigrator, createOutbox, fromPg } from '@inorder/core'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import pg from 'pg'
import { expect, it, onTestFinished, vi } from 'vitest'
import { consumerFixture, message } from '../../core/test/support/consumer-fixture.ts'
import { freshOutbox } from '../../core/test/support/fresh-outbox.ts'
import { createTelemetry } from '../src/index.ts'
import { metricNames } from '../src/metric-names.ts'
import { createMetrics, serveMetrics } from '../src/prometheus.ts'
import { createPrometheusText } from '../src/prometheus-text.ts'

it('the metrics of a relay are Prometheus text with the documented names, and its gauges disappear with it', async () => {
  const pool = new pg.Pool({ connectionString: await freshOutbox() })
  const client = fromPg(pool)
  const prometheus = createMetrics({ client, sampleMs: 100 })
  const outbox = createOutbox({ client })
  try {
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'a', payload: 1 }))
    const relay = outbox.relay({ publisher: prometheus.publisher(memoryPublisher(memoryBroker())) })
    await relay.start()
    await expect.poll(() => prometheus.text()).toContain('outbox_relays_alive{outbox="outbox"} 1\n')
    await expect
      .poll(() => prometheus.text())
      .toContain('outbox_publish_attempts_total{outbox="outbox",outcome="acknowledged"} 1\n')
    expect(prometheus.contentType).toMatch(/^text\/plain; version=0\.0\.4/)
    const text = await prometheus.text()
    const names = Object.values(metricNames).map(({ prometheus: name }) => name)
    const given = [...text.matchAll(/^# TYPE (\S+) /gm)].map(([, name]) => name)
    expect(names).toEqual(expect.arrayContaining(given))
    expect(given).toContain('messaging_client_operation_duration_seconds')
    await relay.stop()
    expect(await prometheus.text()).not.toContain('outbox_relays_alive{')
  } finally {
    await outbox.close()
    await prometheus.close()
    await pool.end()
  }
})

it('one server has the metrics of an outbox and a consumer, and a taken port is named', async () => {
  await using fixture = await consumerFixture()
  const [client, host] = [fromPg(fixture.pool), '127.0.0.1']
  await using metrics = await serveMetrics({ port: 0, host, client }, { client, schema: 'inbox_billing' })
  await using outbox = createOutbox({ client })
  await outbox.migrate()
  await outbox.relay({ publisher: memoryPublisher(memoryBroker()) }).start()
  await (await fixture.started()).store([message('a1')])
  const text = async (): Promise<string> => (await fetch(`http://${host}:${metrics.port}/metrics`)).text()
  for (const line of [
    'outbox_relays_alive{outbox="outbox"} 1',
    'outbox_relays_alive{outbox="inbox_billing"} 1',
    'outbox_inbox_received_total{outbox="inbox_billing"} 1',
  ])
    await expect.poll(text).toContain(line)
  await expect(serveMetrics({ port: metrics.port, host })).rejects.toThrow('Choose another port')
})

it.each([
  [['outbox'], 1],
  [['billing'], 1],
  [['inbox_billing'], 0],
  [['outbox', 'inbox_billing'], 0],
])('telemetry of the schemas %j next to a consumer warns %i times', async (schemas, times) => {
  await using fixture = await consumerFixture()
  using warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
  const prometheus = createPrometheusText()
  onTestFinished(() => prometheus.close())
  for (const schema of schemas) {
    const telemetry = createTelemetry({ schema, meterProvider: prometheus.meterProvider })
    onTestFinished(() => telemetry.close())
  }
  await prometheus.text()
  await fixture.started()
  await Promise.all([prometheus.text(), prometheus.text()])
  expect(warn.mock.calls.filter(([text]) => String(text).includes("schema: 'inbox_billing'"))).toHaveLength(times)
})

it.each([
  ['before', 0],
  ['after', 1],
])('metrics that are created %s the start of their consumer warn %i times', async (when, times) => {
  await using fixture = await consumerFixture()
  using warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
  if (when === 'after') await fixture.started()
  await using metrics = createMetrics({ schema: 'inbox_billing' })
  if (when === 'before') await fixture.started()
  await expect.poll(() => metrics.text()).toContain('outbox_slots_owned{')
  await metrics.text()
  expect(warn.mock.calls.filter(([text]) => String(text).includes('before start()'))).toHaveLength(times)
})

it.each([new pg.Pool(), new pg.Client()])('the pool or client of pg itself is refused as a client', (client) => {
  expect(() => createMetrics({ client } as never)).toThrow('as in fromPg(pool)')
  expect(() => createMigrator({ client } as never)).toThrow('as in fromPg(pool)')
})
