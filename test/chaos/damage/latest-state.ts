import type { DeliveryReport } from '@inorder/core/watch'
import { deal, freshDatabase, type Random, startPostgres, takeBaseBackup } from '@inorder/harness'
import { expect } from 'vitest'
import { inorder, objects } from '../../../packages/cli/test/terminal.ts'
import { ConsumerFixture } from './consumer-fixture.ts'
import { damagesOf, deleteHistory, moveGroupToEnd } from './damages.ts'
import { hasPositions, type Route } from './fan-out.ts'
import { forThisTest, keys, ShopFixture, type Step } from './shop-fixture.ts'

/**
 * The handler of `billing` stores the latest state of each order, so an event that takes effect late makes a right row wrong. The
 * consumer `mail` reads everything, so that RabbitMQ has a queue for each event.
 */
export async function playLatestState(route: Route, random: Random): Promise<void> {
  let server = forThisTest(await startPostgres())
  const shop = await new ShopFixture(random).start(await freshDatabase(), route)
  const ofMail = { name: 'mail', url: await freshDatabase(), route, topics: ['orders', 'carts'], acceptsGaps: true }
  const mail = await new ConsumerFixture(shop, ofMail).deploy()
  const billing = new ConsumerFixture(shop, {
    name: 'billing',
    url: server.url(),
    route,
    acceptsGaps: true,
    storesState: true,
    // It needs no past, and would otherwise wait for a backfill.
    startAt: 'oldest',
  })
  const operator = new Operator(shop, billing)

  /** Publishes events that billing is not meant to get, and lets the broker forget them. */
  async function publishHistory(topic: string): Promise<void> {
    shop.topic = topic
    billing.unwanted.push(...(await shop.publish(random.below(40))))
    shop.topic = 'orders'
    await mail.settle()
    await deleteHistory(route.address, topic)
  }

  /** Only some orders get a newer event, so that some absent events are late and others are not. */
  async function judge(incident: string): Promise<number> {
    const newer = await shop.publish(0, undefined, keys.slice(0, 5 + random.below(10)))
    await billing.settle(newer)
    const { lost, copied } = await operator.obey(newer)
    console.log(`${route.address.kind}, ${incident}: ${lost} events lost, ${copied} copied`)
    return lost
  }

  await publishHistory('orders')
  await billing.deploy()
  expect(await judge('late start')).toBe(0)

  await publishHistory('carts')
  expect(await judge('another topic with the same types')).toBe(0)
  await billing.deploy({ topics: ['orders', 'carts'] })
  shop.topic = 'carts'
  expect(await judge('added topic')).toBe(0)
  shop.topic = 'orders'

  if (hasPositions(route)) {
    await billing.stop()
    billing.unwanted.push(...(await shop.publish(random.below(40))))
    await moveGroupToEnd(route.address)
    await billing.deploy()
    expect(await judge('group moved')).toBe(0)
  }

  const damages = Object.entries(damagesOf(route.address, 'billing', random)).slice(0, 1)
  const incidents: (() => Promise<void>)[] = [
    ...[...damages, ...damages].map(([what, damage]) => async () => {
      await billing.stop()
      await shop.publish(40 + random.below(60))
      await mail.settle()
      await damage()
      await billing.deploy()
      expect(await judge(what)).toBeGreaterThan(0)
    }),
    async () => {
      const backup = forThisTest(await takeBaseBackup(server))
      await billing.settle(await shop.publish(random.below(60)))
      await billing.stop()
      await server.stop()
      server = forThisTest(await backup.restore())
      await billing.deploy({ url: server.url() })
      expect((await judge('database restored')) > 0).toBe(!hasPositions(route))
    },
  ]
  for (const incident of incidents.map(deal(random, incidents))) await incident()
}

const verify = 'verify --consumer billing --grace 0'

/** Runs the first command that `verify` prints, and chooses to give late and unknown events up. */
class Operator {
  readonly #shop: ShopFixture
  readonly #billing: ConsumerFixture

  constructor(shop: ShopFixture, billing: ConsumerFixture) {
    this.#shop = shop
    this.#billing = billing
  }

  /** Judges the advice by the business tables alone. */
  async obey(newest: readonly Step[]): Promise<{ lost: number; copied: number }> {
    const billing = this.#billing
    const [effects, states] = [await billing.effects(), await billing.states()]
    const has = (list: readonly Step[], step: Step): boolean => list.some(({ eventId }) => eventId === step.eventId)
    const lost = this.#shop.written.filter((step) => !has(billing.unwanted, step) && !has(effects, step))
    const late = lost.filter(({ key, number }) => number < (states[key] ?? 0))
    const inOrder = lost.filter((step) => !late.includes(step))
    expect(effects.filter((step) => has(billing.unwanted, step))).toEqual([])

    const report = objects(await this.#run(`${verify} --json`))[0] as unknown as DeliveryReport
    expect([report.counts.missing, report.overtaken]).toEqual([lost.length, late.length])
    const { code, stdout } = await this.#run(verify)
    const command = /^ +npx @inorder\/cli (.*)$/m.exec(stdout)?.[1]
    expect([code, command !== undefined], stdout).toEqual([Number(lost.length > 0), inOrder.length > 0])
    // A repair that nobody has advised must not copy anything either.
    const repair = await this.#run(`${command ?? 'repair --consumer billing'} --yes --trust-inboxes`)
    expect(repair.code, repair.stderr).toBe(Number(late.length > 0))
    await billing.settle([...newest, ...inOrder])

    const copied = (await billing.effects()).slice(effects.length).map(({ eventId }) => eventId)
    expect(copied.toSorted()).toEqual(inOrder.map(({ eventId }) => eventId).toSorted())
    expect(await billing.states()).toEqual({
      ...states,
      ...Object.fromEntries(inOrder.map(({ key, number }) => [key, number])),
    })

    billing.unwanted.push(...late)
    const giveUp = /`npx @inorder\/cli (repair --give-up .*)`/.exec(repair.stdout)?.[1]
    if (giveUp !== undefined) expect((await this.#run(`${giveUp} --yes`)).code).toBe(0)
    if ((report.counts.unknown ?? 0) > 0)
      expect(await this.#run('repair --give-up unknown --consumer billing --yes')).toMatchObject({ code: 0 })
    await this.#run('discard --type inorder.damage --consumer billing --yes')
    expect(await this.#run(verify)).toMatchObject({ code: 0 })
    return { lost: lost.length, copied: copied.length }
  }

  #run(command: string): ReturnType<typeof inorder> {
    const env = { DATABASE_URL: this.#shop.url, INORDER_CONSUMERS: `billing=${this.#billing.deployment.url}` }
    return inorder(command.split(' '), { env })
  }
}
