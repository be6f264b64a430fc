import { createRandom, type PostgresServer, startPostgres, takeBaseBackup } from '@inorder/harness'
import { type BrokerName, startBroker } from '@inorder/harness-brokers'
import { expect } from 'vitest'
import { inorder } from '../../../packages/cli/test/terminal.ts'
import { ConsumerFixture } from '../../chaos/damage/consumer-fixture.ts'
import { damagesOf } from '../../chaos/damage/damages.ts'
import { fanOut, type Route } from '../../chaos/damage/fan-out.ts'
import { forThisTest, poolFor, ShopFixture, type Step } from '../../chaos/damage/shop-fixture.ts'

/** Every recipe begins with a running consumer that has handled some events. */
export interface Production {
  readonly shop: ShopFixture
  readonly billing: ConsumerFixture
  readonly route: Route
  /** Takes a backup of both databases, `shop` and `billing`. The returned function restores them to a new server. */
  readonly backUp: () => Promise<() => Promise<PostgresServer>>
}

export const random = createRandom(1)

export const startRoute = async (name: BrokerName): Promise<Route> =>
  fanOut(forThisTest(await startBroker(name, { destinations: ['orders', 'carts'], durable: false })))

export async function startProduction(broker: BrokerName): Promise<Production> {
  const route = await startRoute(broker)
  const server = forThisTest(await startPostgres())
  const shop = await new ShopFixture(random).start(await server.createDatabase('shop'), route)
  const url = await server.createDatabase('billing')
  const billing = await new ConsumerFixture(shop, { name: 'billing', url, route, types: ['order.changed'] }).deploy()
  await shop.publish(10)
  await billing.settle()
  async function backUp(): Promise<() => Promise<PostgresServer>> {
    const backup = forThisTest(await takeBaseBackup(server))
    return async () => forThisTest(await backup.restore())
  }
  return { shop, billing, route, backUp }
}

/** This deletion stands for the purge after 7 days, which leaves no other trace in the outbox. */
export async function expireEvents({ shop }: Production): Promise<void> {
  await poolFor(shop.url).query('delete from outbox.events')
}

export async function leaveBacklog({ shop, billing }: Production): Promise<Step[]> {
  await billing.stop()
  return shop.publish(40)
}

/** Afterwards, the events that followed the lost events are held. */
export async function loseMessages(production: Production): Promise<Step[]> {
  const { shop, billing, route } = production
  const backlog = await leaveBacklog(production)
  await Object.values(damagesOf(route.address, 'billing', random))[0]?.()
  await shop.publish()
  await billing.deploy()
  await billing.settle()
  expect(billing.refusals).toBeGreaterThan(0)
  return backlog
}

/** Creates a backlog in the inbox, as a slow consumer would have it. */
export async function pauseInbox(verb: 'pause' | 'resume', url: string): Promise<void> {
  const reason = verb === 'pause' ? ['--reason', 'backlog'] : []
  const ended = await inorder([
    verb,
    ...reason,
    '--topic',
    'orders',
    '--schema',
    'inbox_billing',
    '--url',
    url,
    '--yes',
  ])
  expect(ended).toMatchObject({ code: 0 })
}
