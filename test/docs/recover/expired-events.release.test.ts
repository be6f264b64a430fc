import { createRandom, freshDatabase, startPostgres, takeBaseBackup } from '@inorder/harness'
import { canStartBroker, startBroker } from '@inorder/harness-brokers'
import { expect, test } from 'vitest'
import { ConsumerFixture } from '../../chaos/damage/consumer-fixture.ts'
import { fanOut } from '../../chaos/damage/fan-out.ts'
import { forThisTest, poolFor, ShopFixture } from '../../chaos/damage/shop-fixture.ts'
import { PrintedRecipe, recipesPage } from './printed-recipe.ts'

const heading = "If the backup is older than the outbox's events"

/** The page prints the commands `pause` and `resume` of this recipe inside sentences, where `PrintedRecipe` does not look for commands. */
const inlineCommands = recipesPage.section(heading).text.match(/npx @inorder\/cli [^`]+/g) ?? []

for (const name of ['redis', 'kafka'] as const)
  test.skipIf(!canStartBroker(name))(
    `after a restore, the events that only ${name} still has take effect once, and before the events of the outbox`,
    { timeout: 300_000 },
    async () => {
      const route = fanOut(forThisTest(await startBroker(name, { destinations: ['orders'], durable: false })))
      const shop = await new ShopFixture(createRandom(1)).start(await freshDatabase(), route)
      const server = forThisTest(await startPostgres())
      const deployment = { name: 'billing', url: await server.createDatabase('billing'), route, acceptsGaps: true }
      const billing = await new ConsumerFixture(shop, deployment).deploy()
      await billing.settle(await shop.publish())
      const backup = forThisTest(await takeBaseBackup(server))
      await shop.publish(20)
      // This deletion stands for the purge after 7 days, which leaves no other trace in the outbox.
      await poolFor(shop.url).query('delete from outbox.events')
      await billing.settle(await shop.publish(20))
      await billing.stop()

      const url = forThisTest(await backup.restore()).url('billing')
      const variables = { DATABASE_URL: shop.url, BILLING_URL: url }
      const usualSteps = new PrintedRecipe("Restore the consumer's database", () => variables)
      const pauseAndResume = new PrintedRecipe(heading, () => variables)
      pauseAndResume.blocks.push(...inlineCommands.map((commands) => ({ commands, output: '' })))
      expect(await pauseAndResume.next()).toContain('orders is paused')
      await billing.deploy({ url })
      await billing.received()
      // The repair gets some events to copy, as it does while producers keep writing.
      await billing.stop()
      await shop.publish()
      await usualSteps.next()
      expect(await pauseAndResume.next()).toContain('orders is resumed')
      await billing.deploy()

      await billing.expectEveryStepOnceAndInOrder()
      expect(await usualSteps.next()).toContain('billing: verified')
    },
  )
