import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { createOutbox, fromPg } from '@inorder/core'
import { type ManyRelays, relayMany } from '@inorder/core/many'
import { available, extractCommit } from '@inorder/harness'
import { describe, expect, onTestFinished, test } from 'vitest'
import { alerts } from '../../monitoring/alerts.ts'
import { telemetryFixture } from '../../packages/telemetry/test/telemetry-fixture.ts'
import { valueOf } from '../../packages/telemetry/test/value-of.ts'
import { hasReleasedCores, latestRelease } from '../chaos/released-core.ts'
import { type FiringAlert, tryRules } from './promtool.ts'
import { inputSeries } from './promtool-series.ts'
import { lateConsumer, relayFaults, type Seen, withoutFault } from './relay-faults.ts'

/** Number of one-minute intervals that the slowest alert needs. */
const intervals = 20

/** Evaluates the rules on the scrapes and on how they continue. */
async function tryOn(
  name: string,
  { scrapes, options }: Seen,
  firing: readonly FiringAlert[],
  rules?: string,
): Promise<string> {
  const target = { instance: 'relay-1:9464', job: 'inorder' }
  const series = inputSeries(scrapes, { afterwards: 'continues', intervals, target, ...options })
  return tryRules({ name, interval: '1m', series, at: `${intervals}m`, firing }, rules)
}

const asFiring = (alertname: string): FiringAlert[] =>
  alerts.filter(({ name }) => name === alertname).map(({ severity }) => ({ alertname, severity, outbox: 'shop' }))

test('every alert has a fault that a relay can have', () => {
  const known = new Set(relayFaults.map(({ alertname }) => alertname))
  expect(alerts.filter(({ name }) => !known.has(name))).toEqual([])
})

describe.skipIf(!available('promtool'))('from the metrics of a real relay', () => {
  test('no alert fires without a fault', async () => {
    await using fixture = await telemetryFixture({ outbox: 'shop', sampleMs: 300 })
    expect(await tryOn('no fault', await withoutFault(fixture), [])).toBe('')
  })

  test('with many outboxes the alerts name the tenant, also an idle one, and none fires for being idle', async () => {
    await using fixture = await telemetryFixture({ outboxes: () => relays.outboxes(), sampleMs: 100 })
    const client = fromPg(fixture.pool)
    for (const schema of ['good', 'bad']) {
      await createOutbox({ client, schema }).migrate()
      await fixture.pool.query(`insert into ${schema}.events (topic, payload) values ('${schema}', '1')`)
    }
    fixture.broker.reject({ topic: 'bad' }, { as: 'permanent' })
    await using relays: ManyRelays = relayMany({
      outboxes: ['good', 'bad', 'absent'].map((schema) => ({ client, schema, name: `${schema} tenant` })),
      publisher: fixture.publisher(),
      idleMs: 50,
      onOutbox: () => undefined,
      onSignal: () => undefined,
    })
    await relays.start()
    const now = async (series: string, outbox: string): Promise<number | undefined> =>
      valueOf(await fixture.metrics(), series, { outbox })
    await expect.poll(() => now('messaging_client_sent_messages_total', 'good tenant')).toBe(1)
    await expect.poll(() => now('outbox_publish_attempts_total', 'bad tenant')).toBe(1)
    await expect.poll(() => Object.keys(relays.health().relays)).toEqual([])
    for (const outbox of ['good tenant', 'bad tenant']) {
      await expect.poll(() => now('outbox_oldest_pending_age_seconds', outbox)).toBe(0)
      await expect.poll(() => now('outbox_relays_alive', outbox)).toBe(0)
    }
    const text = await fixture.metrics()
    const firing = [
      { alertname: 'OutboxEventFailed', severity: 'critical', outbox: 'bad tenant' },
      { alertname: 'OutboxMetricsMissing', severity: 'critical', outbox: 'absent tenant' },
    ] as const
    expect(await tryOn('many outboxes', { scrapes: [text, text] }, firing)).toBe('')
    expect(fixture.spans.getFinishedSpans().map(({ attributes }) => attributes['outbox'])).toContain('bad tenant')
  })

  test.skipIf(!hasReleasedCores())(
    'a consumer that waits for a backfill fires two alerts, also with the released rules',
    async () => {
      await using fixture = await telemetryFixture({ outbox: 'shop', schema: 'inbox_billing', sampleMs: 300 })
      const released = await extractCommit(latestRelease, 'monitoring/alert-rules.yaml')
      onTestFinished(() => rm(released, { recursive: true }))
      const seen = await lateConsumer(fixture)
      const firing = ['OutboxPendingTooOld', 'OutboxBreakerOpen'].flatMap(asFiring)
      expect(await tryOn('a late consumer', seen, firing)).toBe('')
      expect(await tryOn('a late consumer', seen, firing, join(released, 'monitoring/alert-rules.yaml'))).toBe('')
    },
  )

  test.each(relayFaults)('only $alertname fires when $when', async ({ alertname, bringAbout, schema = 'outbox' }) => {
    await using fixture = await telemetryFixture({ outbox: 'shop', schema, sampleMs: 300 })
    expect(await tryOn(alertname, await bringAbout(fixture), asFiring(alertname))).toBe('')
  })
})
