import { canStartBroker, startBroker } from '@inorder/harness-brokers'
import { describe, expect, it } from 'vitest'
import { insertEvents } from '../../../packages/core/test/support/outbox-fixture.ts'
import { dashboardFixture } from '../../../packages/dashboard/test/dashboard-fixture.ts'

const patience = { timeout: 90_000, interval: 250 }

describe.each(['kafka', 'rabbitmq', 'sqs'] as const)('with %s behind it, the first page', (name) => {
  it.skipIf(!canStartBroker(name))(
    'names an outage and its end, and then an event that is refused',
    { timeout: 240_000 },
    async () => {
      await using broker = await startBroker(name, { destinations: ['orders'], proxied: true })
      await using fixture = await dashboardFixture()
      const firstPage = async (): Promise<string> => (await fixture.get('now')).text.replaceAll(/<[^>]*>/g, ' ')
      await fixture.outbox.relay({ publisher: await broker.publisher(), onSignal: () => undefined }).start()
      await expect.poll(firstPage, patience).toContain('Healthy')

      broker.proxy?.refuse(true)
      broker.proxy?.reset()
      await insertEvents(fixture.pool, 1, {})
      await expect.poll(firstPage, patience).toMatch(/is unavailable.*Nothing is lost/s)
      broker.proxy?.refuse(false)
      await expect.poll(firstPage, patience).toMatch(/^(?!.*is unavailable)\s*Healthy/s)

      await insertEvents(fixture.pool, 1, { payload: `convert_to(repeat('x', 17000000), 'UTF8')` })
      await expect.poll(firstPage, patience).toMatch(/is held: it blocks its key.*bytes/s)
    },
  )
})
