import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freshDatabase } from '@inorder/harness'
import type { BrokerName } from '@inorder/harness-brokers'
import { expect, onTestFinished } from 'vitest'
import { type Ended, inorder } from '../../../packages/cli/test/terminal.ts'
import { ConsumerFixture } from '../../chaos/damage/consumer-fixture.ts'
import { damagesOf, deleteHistory } from '../../chaos/damage/damages.ts'
import { hasPositions } from '../../chaos/damage/fan-out.ts'
import { eventually, poolFor, ShopFixture, type Step } from '../../chaos/damage/shop-fixture.ts'
import { type Production, random, startProduction } from './production-fixture.ts'

/** The operator's value of `--grace`. */
export const graceMs = 3000

/** The topic `carts` has only refunds, so that it needs a handler of its own. */
const typeOf = (topic: string): string => (topic === 'orders' ? 'order.changed' : 'order.refunded')

/** A system that has run for over a week. Its handlers apply every event, so only their table shows a gap or a wrong order. */
export class IncidentFixture {
  readonly production: Production
  readonly billing: ConsumerFixture
  readonly shops: ShopFixture[]
  /** If there are two inboxes, the first reads `orders` and the second reads `carts`. */
  readonly inboxes: ConsumerFixture[]
  /** The topics that the consumer should get, which its daily job lists. */
  topics = ['orders']
  /** Ends whatever keeps a running consumer from receiving. The operator does that after the first step of `verify`. */
  removeObstacle: (() => unknown) | undefined
  readonly #cwd = mkdtempSync(join(tmpdir(), 'inorder-incident-'))

  private constructor(production: Production) {
    this.production = production
    this.billing = production.billing
    this.shops = [production.shop]
    this.inboxes = [production.billing]
    onTestFinished(() => rmSync(this.#cwd, { recursive: true }))
  }

  static async start(broker: BrokerName): Promise<IncidentFixture> {
    const system = new IncidentFixture(await startProduction(broker))
    system.billing.deployment = { ...system.billing.deployment, acceptsGaps: true }
    return system
  }

  /** Publishes one event for each of the first `count` keys of every shop. */
  async publish(topic = 'orders', { type = typeOf(topic), count = 10 } = {}): Promise<Step[]> {
    const steps: Step[] = []
    for (const [index, shop] of this.shops.entries()) {
      const keys = Array.from({ length: count }, (_, key) => `${topic}-${index}-${key}`)
      shop.topic = topic
      steps.push(...(await shop.publish(0, type, keys)))
    }
    return steps
  }

  /** Publishes events, and waits for their effects. */
  async handle(...events: Parameters<IncidentFixture['publish']>): Promise<void> {
    const steps = await this.publish(...events)
    await eventually(async () => expect(await this.effects()).toEqual(expect.arrayContaining(steps)))
  }

  /** Half of the keys go on getting events, so that a wrong order of steps makes their lost events late. */
  async keepBusy(): Promise<void> {
    for (const topic of this.topics) await this.publish(topic, { count: 5 })
  }

  async effects(): Promise<Step[]> {
    return (await Promise.all(this.inboxes.map((inbox) => inbox.effects()))).flat()
  }

  async stop(): Promise<void> {
    for (const inbox of this.inboxes) await inbox.stop()
  }

  /** A receiver binds its queue to its topics when it starts, so this also adds a missing binding. */
  async deploy(): Promise<void> {
    for (const inbox of this.inboxes) await inbox.deploy(this.inboxes.length > 1 ? {} : { topics: this.topics })
  }

  /** Takes a backup, lets `since` happen and more events take effect, and then restores the backup. */
  async restoreAfter(since: () => Promise<unknown> = () => this.handle()): Promise<void> {
    const restore = await this.production.backUp()
    await since()
    await this.handle()
    await this.stop()
    const url = (await restore()).url('billing')
    await this.billing.stop({ url })
    // The backup has the lease of the replica that was running.
    const [pool, leases] = [poolFor(url), 'select from inbox_billing.relays where expires_at > now()']
    await eventually(async () => expect((await pool.query(leases)).rowCount).toBe(0))
  }

  /** This deletion stands for the purge after 7 days. The topic `audit` has a longer retention. */
  async expire(): Promise<void> {
    for (const { url } of this.shops) await poolFor(url).query(`delete from outbox.events where topic <> 'audit'`)
  }

  async emptyBroker(): Promise<void> {
    const { route } = this.production
    if (hasPositions(route)) for (const topic of this.topics) await deleteHistory(route.address, topic)
    else await damagesOf(route.address, 'billing', random)['purged']?.()
  }

  async addShop(): Promise<void> {
    this.shops.push(await new ShopFixture(random).start(await freshDatabase(), this.production.route))
  }

  /** Starts a consumer of the topic `carts` in a database of its own. */
  async startCartReader(name: string): Promise<ConsumerFixture> {
    const { shop, route } = this.production
    const deployment = { name, url: await freshDatabase(), route, topics: ['carts'], acceptsGaps: true }
    return new ConsumerFixture(shop, deployment).deploy()
  }

  writeRoute(file: string): void {
    writeFileSync(join(this.#cwd, file), "export default ({ topic }) => (topic === 'orders' ? 'i0' : 'i1')\n")
  }

  run(command: string): Promise<Ended> {
    const { shops, inboxes } = this
    const nameOf = (index: number): string => (inboxes.length > 1 ? `billing/i${index}` : 'billing')
    const env = {
      ...(shops.length > 1
        ? { INORDER_OUTBOXES: shops.map(({ url }, index) => `s${index}=${url}`).join() }
        : { DATABASE_URL: this.production.shop.url }),
      INORDER_CONSUMERS: inboxes.map(({ deployment }, index) => `${nameOf(index)}=${deployment.url}`).join(),
    }
    return inorder(command.split(' '), { env, cwd: this.#cwd })
  }
}
