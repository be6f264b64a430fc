import { type BrokerName, canStartBroker } from '@inorder/harness-brokers'
import { describe, expect, test } from 'vitest'
import { allTypes, ConsumerFixture } from '../../chaos/damage/consumer-fixture.ts'
import { hasPositions } from '../../chaos/damage/fan-out.ts'
import { followAdvice } from '../../chaos/damage/follow-advice.ts'
import { poolFor, ShopFixture } from '../../chaos/damage/shop-fixture.ts'
import { PrintedRecipe, recipesPage } from './printed-recipe.ts'
import {
  expireEvents,
  leaveBacklog,
  loseMessages,
  pauseInbox,
  type Production,
  random,
  startProduction,
  startRoute,
} from './production-fixture.ts'

interface Recipe {
  /** Redis stands for the brokers with positions, and SNS with SQS for the brokers with queues. Default: Redis. */
  readonly brokers?: readonly BrokerName[]
  /** Whether the guide says that `verify` still has findings afterwards. */
  readonly leavesFindings?: true
  /** Does what the prose says, between the printed commands. */
  readonly follow: (production: Production & { readonly commands: PrintedRecipe }) => Promise<unknown>
}

const recipes: Readonly<Record<string, Recipe>> = {
  "If you cannot reach the consumer's database": {
    brokers: ['sns'],
    async follow(production) {
      const LOST_SINCE = new Date().toISOString()
      const lost = await loseMessages(production)
      await production.commands.next({ LOST_SINCE })
      await production.billing.received(lost)
      await production.commands.next()
    },
  },
  'Apply changes whose events have expired': {
    async follow(production) {
      const { shop, billing, commands } = production
      await expireEvents(production)
      await leaveBacklog(production)
      const lists = await commands.next()
      for (const { eventId } of shop.written) expect(lists).toContain(eventId)
      await billing.deploy()
    },
  },
  "Restore the producer's database": {
    leavesFindings: true,
    async follow({ shop, billing, route, commands, backUp }) {
      await shop.stopRelay()
      await shop.write(20)
      const restore = await backUp()
      await shop.deployRelay(route)
      const lost = await shop.publish(7)
      await shop.stopRelay()
      const url = (await restore()).url('shop')
      await billing.settle()
      expect(await commands.next({ DATABASE_URL: url })).toContain(`\n${lost.length} only in the inbox`)
      await shop.start(url, route)
    },
  },
  'Restore a server that has both databases': {
    brokers: ['redis', 'sns'],
    async follow(production) {
      const { shop, billing, route, commands, backUp } = production
      await leaveBacklog(production)
      const restore = await backUp()
      const RESTORED_TO = new Date().toISOString()
      await billing.deploy()
      const handled = await shop.publish(10)
      await billing.settle()
      const unread = await leaveBacklog(production)
      await shop.stopRelay()
      const STOPPED_AT = new Date().toISOString()
      billing.unwanted.push(...handled, ...unread)
      const restored = await restore()
      const urls = { DATABASE_URL: restored.url('shop'), BILLING_URL: restored.url('billing') }
      await commands.next(urls)
      await billing.deploy({ url: urls.BILLING_URL, acceptsGaps: true })
      await billing.received(unread)
      await commands.next({ ...urls, RESTORED_TO, STOPPED_AT })
      await shop.start(urls.DATABASE_URL, route)
    },
  },
  'Begin to handle an ignored type': {
    async follow(production) {
      const { shop, billing, commands } = production
      await billing.deploy({ ignoresOthers: true })
      const canary = await billing.addReplica(allTypes)
      await billing.received(await shop.publish(0, 'order.refunded'))
      await canary.stop()
      await shop.publish(20)
      await billing.settle()
      await billing.deploy({ ignoresOthers: false })
      await billing.deploy({ types: allTypes })
      await commands.next()
    },
  },
  'Rename a topic': {
    async follow(production) {
      const { shop, billing, commands } = production
      await billing.deploy({ topics: ['orders', 'sales'], acceptsGaps: true })
      await commands.next()
      await leaveBacklog(production)
      shop.topic = 'sales'
      await shop.write(20)
      await Promise.all([
        billing.deploy(),
        commands
          .repeatUntil(/^billing: .*: \d+ handled(; the topic sales was not compared)?$/m)
          .then(() => commands.next()),
      ])
      await billing.deploy({ topics: ['sales'] })
    },
  },
  'Rename a consumer': {
    brokers: ['redis', 'kafka', 'sns'],
    async follow(production) {
      const { shop, billing, route, commands } = production
      await leaveBacklog(production)
      await commands.next()
      await shop.write(20)
      await Promise.all([
        billing.deploy(),
        commands.repeatUntil(/^billing: (?!.*(missing|waiting|unhandled)).* handled/m),
      ])
      await billing.deploy({ name: 'invoicing', startAt: 'now', ...(!hasPositions(route) && { queue: 'billing' }) })
      await commands.next()
    },
  },
  'Move to another broker': {
    brokers: ['redis', 'sns'],
    async follow(production) {
      const { shop, billing, commands } = production
      const route = await startRoute('redis')
      await leaveBacklog(production)
      await commands.next()
      await shop.write(20)
      await shop.deployRelay(route)
      await commands.next()
      await billing.deploy({ route, acceptsGaps: true })
      await commands.next()
      await shop.publish()
      expect(await followAdvice(shop, billing)).toBeOneOf([[], ['discard']])
    },
  },
  'Copy production to staging': {
    async follow(production) {
      const { shop, billing, route, commands, backUp } = production
      await pauseInbox('pause', billing.deployment.url)
      await billing.received(await shop.publish())
      await leaveBacklog(production)
      await shop.stopRelay()
      await pauseInbox('resume', billing.deployment.url)
      await shop.write()
      const copy = await (await backUp())()
      const copiedEffects = await billing.effects()
      await Promise.all([shop.deployRelay(route), billing.deploy()])

      await commands.next({ STAGING_SHOP_URL: copy.url('shop'), STAGING_BILLING_URL: copy.url('billing') })
      const ownRoute = await startRoute('redis')
      const stagingShop = await new ShopFixture(random).start(copy.url('shop'), ownRoute)
      stagingShop.written.push(...copiedEffects)
      const staging = new ConsumerFixture(stagingShop, { name: 'billing', url: copy.url('billing'), route: ownRoute })
      await staging.deploy()
      await stagingShop.publish(20)
      await staging.settle()
      await commands.next({ STAGING_BILLING_URL: copy.url('billing') })
      expect(await followAdvice(stagingShop, staging), 'what the tools ask for in staging').toEqual([])
      await staging.expectEveryStepOnceAndInOrder()
    },
  },
  'Skip messages on purpose': {
    async follow(production) {
      const { shop, billing, commands } = production
      await leaveBacklog(production)
      const SKIP_FROM = new Date().toISOString()
      billing.unwanted.push(...(await shop.publish(20)))
      const SKIP_UNTIL = new Date().toISOString()
      await commands.next()
      await shop.publish()
      await billing.deploy()
      await billing.received()
      await commands.next({ SKIP_FROM, SKIP_UNTIL })
    },
  },
  'Wait for a consumer': {
    brokers: ['redis', 'kafka', 'rabbitmq-classic', 'sns'],
    async follow(production) {
      const { shop, billing, commands } = production
      const { url } = billing.deployment
      await leaveBacklog(production)
      await pauseInbox('pause', url)
      await Promise.all([
        billing.deploy(),
        commands.repeatUntil(/^at the broker +0$/m).then(async () => {
          const { rowCount } = await poolFor(url).query('select from inbox_billing.events')
          expect(rowCount, 'the events in the inbox when the wait ends').toBe(shop.written.length)
        }),
      ])
      await pauseInbox('resume', url)
    },
  },
  'Discard events by their ids': {
    async follow({ shop, billing, commands }) {
      await pauseInbox('pause', billing.deployment.url)
      const steps = await shop.publish(20)
      await billing.received(steps)
      billing.unwanted.push(...steps.slice(3, 5))
      const [FIRST_ID = '', SECOND_ID = ''] = billing.unwanted.map(({ eventId }) => eventId)
      const list = await commands.next()
      for (const { eventId } of steps) expect(list).toContain(`"eventId":"${eventId}"`)
      await commands.next({ FIRST_ID, SECOND_ID })
      await pauseInbox('resume', billing.deployment.url)
    },
  },
}

test('every command on the page of recipes belongs to a tested recipe', () => {
  const tested = Object.keys(recipes)
    .filter((heading) => recipesPage.text.includes(`# ${heading}\n`))
    .flatMap((heading) => recipesPage.section(heading).blocks('sh'))
  expect(recipesPage.text.match(/```sh/g)).toHaveLength(tested.length)
})

describe.each(Object.entries(recipes))(
  'the recipe "%s"',
  (heading, { brokers = ['redis'] as const, leavesFindings, follow }) => {
    // One recipe moves from its broker to Redis.
    for (const name of brokers)
      test.skipIf(!canStartBroker(name) || !canStartBroker('redis'))(
        `gives each wanted event one effect, in order, on ${name}`,
        { timeout: 300_000 },
        async () => {
          const production = await startProduction(name)
          const { shop, billing } = production
          const commands = new PrintedRecipe(heading, () => ({
            DATABASE_URL: shop.url,
            BILLING_URL: billing.deployment.url,
          }))

          await follow({ ...production, commands })

          expect(commands.blocks, 'the commands that did not run').toEqual([])
          await shop.publish()
          await billing.expectEveryStepOnceAndInOrder()
          if (leavesFindings !== true)
            expect(await followAdvice(shop, billing), 'what the tools still asked for').toEqual([])
        },
      )
  },
)
