import { canStartBroker } from '@inorder/harness-brokers'
import { describe, expect, test } from 'vitest'
import { inorder } from '../../../packages/cli/test/terminal.ts'
import { expireEvents, leaveBacklog, type Production, startProduction } from './production-fixture.ts'

/** Each incident leaves the consumer stopped, and returns the address of its database. */
const incidents: Readonly<Record<string, (production: Production) => Promise<string>>> = {
  async 'has been stopped for longer than the outbox keeps events'(production) {
    await leaveBacklog(production)
    await expireEvents(production)
    await production.shop.publish(20)
    return production.billing.deployment.url
  },
  async 'is restored from a backup that is newer than the expired events'(production) {
    const { shop, billing, backUp } = production
    await expireEvents(production)
    const restore = await backUp()
    await billing.settle(await shop.publish(20))
    await leaveBacklog(production)
    return (await restore()).url('billing')
  },
}

describe.each(Object.entries(incidents))('the advice of verify for a consumer that %s', (_, cause) => {
  for (const broker of ['redis', 'kafka', 'rabbitmq-classic', 'sns'] as const)
    test.skipIf(!canStartBroker(broker))(
      `gives each event one effect, in order, on ${broker}`,
      { timeout: 300_000 },
      async () => {
        const production = await startProduction(broker)
        const { shop, billing } = production
        const url = await cause(production)
        const env = { DATABASE_URL: shop.url, INORDER_CONSUMERS: `billing=${url}` }
        const advice = async (): Promise<string> => (await inorder(['verify', '--grace', '0'], { env })).stdout
        // A backup also has the lease of the replica that was running.
        await expect.poll(advice, { timeout: 60_000 }).toContain('billing is stopped')

        async function runCommands(text = ''): Promise<void> {
          for (const [, command = ''] of text.matchAll(/^ +inorder (.*)$/gm))
            expect(await inorder([...command.split(' '), '--yes'], { env })).toMatchObject({ code: 0 })
        }
        const [beforeStart, afterStart] = (await advice()).split(/^Then start /m)
        await runCommands(beforeStart)
        await billing.deploy({ url, acceptsGaps: true })
        await billing.received(await shop.publish())
        await runCommands(afterStart)

        await billing.expectEveryStepOnceAndInOrder()
      },
    )
})
