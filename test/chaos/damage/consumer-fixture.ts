import { fromPg, readJson } from '@inorder/core'
import { type Consumer, type ConsumerHandler, createConsumer } from '@inorder/core/consumer'
import { overview } from '@inorder/core/watch'
import type pg from 'pg'
import { expect } from 'vitest'
import type { Route } from './fan-out.ts'
import { eventually, forThisTest, poolFor, type ShopFixture, type Step } from './shop-fixture.ts'

/** The configuration of a consumer's replicas. */
export interface Deployment {
  readonly name: string
  readonly url: string
  readonly route: Route
  readonly topics?: readonly string[]
  /** The types that have a handler. */
  readonly types?: readonly string[]
  /** Whether the types without a handler are ignored. Otherwise their events wait. */
  readonly ignoresOthers?: boolean
  readonly queue?: string
  readonly group?: string
  readonly startAt?: 'now' | 'oldest'
  readonly maxBacklog?: number
  /** Whether a handler applies a step although the step before it is missing. */
  readonly acceptsGaps?: boolean
  /** Whether a handler also overwrites its order's row in the table `order_states`, whatever step that row has. */
  readonly storesState?: boolean
}

export const allTypes = ['order.changed', 'order.refunded']

/**
 * A consumer whose handlers add a row to the business table `invoice_lines`, and fail if the order's previous step is not there.
 * The table has no unique key, so that a second effect stays visible.
 */
export class ConsumerFixture {
  /** The steps that must have no effect here. A handler does not wait for them. */
  readonly unwanted: Step[] = []
  /** How often a handler has missed the previous step. */
  refusals = 0
  deployment: Deployment
  readonly #shop: ShopFixture
  readonly #replicas: Consumer[] = []
  #pool: pg.Pool

  constructor(shop: ShopFixture, deployment: Deployment) {
    this.#shop = shop
    this.deployment = deployment
    this.#pool = poolFor(deployment.url)
  }

  /** Replaces all replicas with one new replica. Later deployments keep the changes. */
  async deploy(changes: Partial<Deployment> = {}): Promise<this> {
    await this.stop(changes)
    await this.#pool.query(
      `create table if not exists invoice_lines (position serial, event_id uuid, key text, number int);
       create table if not exists order_states (key text primary key, number int)`,
    )
    await this.addReplica(this.deployment.types)
    return this
  }

  /** Resolves when the new replica receives messages and owns keys. */
  async addReplica(types: readonly string[] = allTypes): Promise<Consumer> {
    const { name, url, route, topics = ['orders'], queue = name, group, startAt, maxBacklog } = this.deployment
    const replica = createConsumer({
      name,
      client: fromPg(poolFor(url)),
      receiver: await route.receiver(topics, queue),
      handlers: Object.fromEntries(types.map((type) => [type, this.#apply])),
      ...(this.deployment.ignoresOthers === true && { otherwise: null }),
      ...(group !== undefined && { group }),
      ...(startAt !== undefined && { startAt }),
      ...(maxBacklog !== undefined && { maxBacklog }),
      // A step without its predecessor is held within a second, and a busy machine holds no other step.
      maxAttempts: 2,
      backoffMinMs: 100,
      handlerTimeoutMs: 30_000,
      concurrency: 4,
      leaseMs: 6000,
      onSignal() {},
    })
    this.#replicas.push(forThisTest(replica))
    await replica.migrate()
    await replica.start()
    await eventually(() => expect(replica.health().slots).toBeGreaterThan(0))
    await eventually(async () => expect((await this.#overview()).atBroker).toBeTypeOf('number'))
    return replica
  }

  /** The changes apply from the next deployment on. */
  async stop(changes: Partial<Deployment> = {}): Promise<void> {
    await Promise.all(this.#replicas.splice(0).map((replica) => replica.stop()))
    this.deployment = { ...this.deployment, ...changes }
    if (changes.url !== undefined) this.#pool = poolFor(changes.url)
  }

  /** What the running replicas have received and handled, including duplicates. */
  counts(): unknown[] {
    return this.#replicas.map((replica) => replica.counts())
  }

  received(steps: readonly Step[] = this.#shop.newest): Promise<void> {
    const { name } = this.deployment
    return eventually(async () => {
      const ids = steps.map(({ eventId }) => eventId)
      const { rowCount } = await this.#pool.query(`select from inbox_${name}.events where event_id = any($1)`, [ids])
      expect(rowCount, `the awaited steps that ${name} has received`).toBe(ids.length)
    })
  }

  /** Waits until the consumer has done all that it can do without an operator. */
  async settle(newest?: readonly Step[]): Promise<void> {
    await this.received(newest)
    const idle = { atBroker: 0, counts: { ready: { count: 0 }, retrying: { count: 0 } } }
    await eventually(async () => {
      const facts = await this.#overview()
      const isAdvised = await this.#awaitsBackfill(facts.verdict)
      expect(facts).toMatchObject(isAdvised ? { atBroker: 0 } : idle)
      // The verdict advises a backfill only some seconds after the wait has begun.
      if (!isAdvised) expect(facts.counts.waits?.map(({ waitsFor }) => waitsFor) ?? []).not.toContain('past')
    })
  }

  /** A replica may still report the wait just after its backfill. */
  async #awaitsBackfill(verdict: unknown): Promise<boolean> {
    if (!JSON.stringify(verdict).includes('waits for a backfill')) return false
    return (await this.#pool.query(`select from inbox_${this.deployment.name}.backfills`)).rowCount === 0
  }

  /** The rows of the business table, in the order in which they were added. */
  async effects(): Promise<Step[]> {
    return (await this.#pool.query<Step>('select event_id "eventId", key, number from invoice_lines order by position'))
      .rows
  }

  /** The step that each order has in the table `order_states`. */
  async states(): Promise<Record<string, number>> {
    const { rows } = await this.#pool.query<Omit<Step, 'eventId'>>('table order_states')
    return Object.fromEntries(rows.map(({ key, number }) => [key, number]))
  }

  async expectEveryStepOnceAndInOrder(): Promise<void> {
    await this.settle()
    const wanted = this.#shop.written.filter((step) => !this.unwanted.includes(step))
    expect(numbersByOrder(await this.effects()), `the table of ${this.deployment.name}`).toEqual(numbersByOrder(wanted))
  }

  #overview(): ReturnType<typeof overview> {
    return overview({ client: fromPg(this.#pool), schema: `inbox_${this.deployment.name}` })
  }

  readonly #apply: ConsumerHandler<pg.ClientBase> = async (event, { tx }) => {
    const [{ eventId, key }, number] = [event, Number(readJson(event))]
    const standsAlone =
      number === 1 ||
      this.deployment.acceptsGaps === true ||
      this.unwanted.some((step) => step.key === key && step.number === number - 1)
    const { rowCount } = await tx.query(
      `insert into invoice_lines (event_id, key, number) select $1::uuid, $2::text, $3::int
       where $4 or exists (select from invoice_lines where key = $2 and number = $3 - 1)`,
      [eventId, key, number, standsAlone],
    )
    if (this.deployment.storesState === true)
      await tx.query('insert into order_states values ($1, $2) on conflict (key) do update set number = $2', [
        key,
        number,
      ])
    if (rowCount === 1) return
    this.refusals += 1
    throw new Error(`Step ${number - 1} of ${key} is missing`)
  }
}

export function numbersByOrder(steps: readonly Step[]): Record<string, string> {
  const orders: Record<string, string> = {}
  for (const { key, number } of steps) orders[key] = `${orders[key] ?? 'steps'} ${number}`
  return orders
}
