import { createRandom, deal, freshDatabase, type Random, startPostgres, takeBaseBackup } from '@inorder/harness'
import { canStartBroker, startBroker } from '@inorder/harness-brokers'
import { describe, expect, test } from 'vitest'
import { inorder } from '../../../packages/cli/test/terminal.ts'
import { randomSeed } from '../chaos-options.ts'
import { patience } from '../play.ts'
import { allTypes, ConsumerFixture } from './consumer-fixture.ts'
import { damagesOf } from './damages.ts'
import { fanOut, hasPositions, type Route } from './fan-out.ts'
import { followAdvice } from './follow-advice.ts'
import { playLatestState } from './latest-state.ts'
import { eventually, forThisTest, ShopFixture } from './shop-fixture.ts'

const seed = Number(process.env['DAMAGE_SEED'] ?? randomSeed())

describe.each(['redis', 'kafka', 'rabbitmq-classic', 'sns'] as const)('on %s', (name) => {
  test.skipIf(!canStartBroker(name))(
    'after restores, losses, a canary and a late start, the printed advice gives every event one effect, in order',
    { timeout: patience },
    async () => {
      console.log(`DAMAGE_SEED=${seed} npm run test:release -- chaos/damage/campaign`)
      const broker = forThisTest(await startBroker(name, { destinations: ['orders'] }))
      await playCampaign(fanOut(broker), createRandom(seed))
    },
  )

  test.skipIf(!canStartBroker(name))(
    'the first printed command copies nothing without a loss, and never makes a stored state wrong',
    { timeout: patience },
    async () => {
      console.log(`DAMAGE_SEED=${seed} npm run test:release -- chaos/damage/campaign`)
      const broker = forThisTest(await startBroker(name, { destinations: ['orders', 'carts'] }))
      await playLatestState(fanOut(broker), createRandom(seed))
    },
  )
})

/** The incidents happen to `billing`. The consumer `mail` reads the same events, and must notice nothing of any recovery. */
async function playCampaign(route: Route, random: Random): Promise<void> {
  let server = forThisTest(await startPostgres())
  const shop = await new ShopFixture(random).start(await freshDatabase(), route)
  const billing = new ConsumerFixture(shop, { name: 'billing', url: server.url(), route, types: ['order.changed'] })
  const mail = new ConsumerFixture(shop, { name: 'mail', url: await freshDatabase(), route })
  const [surestLoss, ...otherDamages] = Object.entries(damagesOf(route.address, 'billing', random))
  if (surestLoss === undefined) throw new Error(`There is no damage for ${route.address.kind}.`)
  const [, loseMessages] = surestLoss
  const publishMany = () => shop.publish(40 + random.below(60))

  /** Lets newer events meet the damage, follows the advice, and judges both business tables. Returns the operator's actions. */
  async function recover(incident: string, consumer = billing): Promise<string[]> {
    await shop.publish(random.below(30))
    await Promise.all([consumer.settle(), mail.settle()])
    const [lacking, countsOfMail] = [shop.written.length - (await consumer.effects()).length, mail.counts()]
    const actions = await followAdvice(shop, consumer)
    console.log(
      `${route.address.kind}, ${incident}: ${lacking} of ${shop.written.length} effects lacking, actions: ${actions.join(', ') || 'none'}`,
    )
    await consumer.expectEveryStepOnceAndInOrder()
    await shop.published()
    await mail.expectEveryStepOnceAndInOrder()
    expect(mail.counts(), 'what mail has received and handled').toEqual(countsOfMail)
    // A deleted stream takes the group of mail along, which mail rightly reports.
    expect(await followAdvice(shop, mail), 'the actions that mail needed').toEqual(
      incident === 'stream deleted' ? ['discard'] : [],
    )
    return actions
  }

  /** The backup is taken while events flow. Everything that billing handles afterwards is lost with its server. */
  async function restoreBilling(): Promise<void> {
    const [backup] = await Promise.all([takeBaseBackup(server).then(forThisTest), publishMany()])
    await publishMany()
    await Promise.all([billing.settle(), mail.settle()])
    await billing.stop()
    await server.stop()
    server = forThisTest(await backup.restore())
  }

  const incidents: (() => Promise<unknown>)[] = [
    ...otherDamages.map(([what, damage]) => async () => {
      await billing.stop()
      await publishMany()
      await mail.settle()
      await damage()
      await shop.deployRelay(route)
      await shop.publish()
      await billing.deploy()
      await recover(what)
    }),
    async () => {
      const { refusals } = billing
      await restoreBilling()
      await shop.publish()
      await billing.deploy({ url: server.url() })
      expect(await recover('database restored')).toEqual(hasPositions(route) ? [] : ['repair'])
      if (hasPositions(route)) expect(billing.refusals, 'the steps that came before the gap').toBe(refusals)
    },
    async () => {
      await restoreBilling()
      await loseMessages()
      await billing.deploy({ url: server.url() })
      expect(await recover('database restored, and the gap deleted at the broker')).toContain('repair')
    },
    async () => {
      const canary = await billing.addReplica(allTypes)
      await billing.received(await shop.publish(random.below(20), 'order.refunded'))
      await eventually(() => expect(canary.counts().handled).toBeGreaterThan(0))
      await canary.stop()
      await billing.received(await shop.publish(0, 'order.refunded'))
      const env = { INORDER_CONSUMERS: `billing=${server.url()}` }
      const status = async () => (await inorder(['status', '--consumer', 'billing'], { env })).stdout
      await eventually(async () => expect(await status()).toMatch(/order\.refunded wait.*Deploy a version/s))
      await billing.deploy({ types: allTypes })
      expect(await recover('canary taken back')).toEqual([])
    },
    async () => {
      const ledger = await new ConsumerFixture(shop, { name: 'ledger', url: await freshDatabase(), route }).deploy()
      expect(await recover('late start of a consumer that needs the history', ledger)).toContain('backfill')
      await ledger.stop()
    },
    async () => {
      await billing.stop()
      await publishMany()
      await billing.deploy()
      expect(await recover('restart without damage')).toEqual([])
    },
  ]

  await billing.deploy()
  await publishMany()
  expect(await followAdvice(shop, billing)).toEqual([])

  // Mail begins between a loss and its repair. It has never seen the lost events, so it could not drop them as duplicates.
  await billing.stop()
  await publishMany()
  await loseMessages()
  mail.unwanted.push(...shop.written)
  await mail.deploy({ startAt: 'now' })
  await billing.deploy()
  expect(await recover(`${surestLoss[0]}, and late start of mail`)).toContain('repair')

  for (const incident of incidents.map(deal(random, incidents))) await incident()
  expect(await recover('no damage')).toEqual([])
}
