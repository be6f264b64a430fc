import { createOutbox, fromPg, type Outbox, type Relay } from '@inorder/core'
import { type Random, until } from '@inorder/harness'
import pg from 'pg'
import { expect, onTestFinished } from 'vitest'
import type { Route } from './fan-out.ts'

/** One change of an order. The steps of each order are numbered from 1, and each step builds on the step before it. */
export interface Step {
  readonly eventId: string
  readonly key: string
  readonly number: number
}

export const keys = Array.from({ length: 20 }, (_, index) => `order-${index}`)

export const eventually = <T>(attempt: () => T | Promise<T>): Promise<T> =>
  until(attempt, { timeoutMs: 90_000, everyMs: 250 })

/** Closes a resource when the test ends, before the resources that were opened earlier. */
export function forThisTest<T extends AsyncDisposable>(resource: T): T {
  onTestFinished(async () => resource[Symbol.asyncDispose]())
  return resource
}

/** Opens a pool that survives the end of its server. */
export function poolFor(url: string): pg.Pool {
  const pool = new pg.Pool({ connectionString: url, max: 20 }).on('error', () => undefined)
  onTestFinished(() => pool.end())
  return pool
}

/** A producer with its outbox and one relay. It remembers what it wrote outside its database, so that a restore changes no expectation. */
export class ShopFixture {
  readonly written: Step[] = []
  topic = 'orders'
  url = ''
  readonly #random: Random
  #pool!: pg.Pool
  #outbox!: Outbox
  #relay: Relay | undefined

  constructor(random: Random) {
    this.#random = random
  }

  /** The newest step of each order. When a consumer has received these steps, no older step is still on its way. */
  get newest(): Step[] {
    return this.written.slice(-keys.length)
  }

  async start(url: string, route: Route): Promise<this> {
    this.url = url
    this.#pool = poolFor(url)
    this.#outbox = forThisTest(createOutbox({ client: fromPg(this.#pool) }))
    await this.#outbox.migrate()
    await this.deployRelay(route)
    return this
  }

  /** Replaces the relay. A new relay uses added partitions at once, whereas a running relay notices them at some later time. */
  async deployRelay(route: Route): Promise<void> {
    await this.stopRelay()
    this.#relay = this.#outbox.relay({ publisher: await route.publisher(), onSignal() {} })
    await this.#relay.start()
  }

  async stopRelay(): Promise<void> {
    await this.#relay?.stop()
  }

  /** Writes `extra` steps of random orders, and then one step of each of `orders`. Each step has its own transaction. */
  async write(extra = 0, type = 'order.changed', orders: readonly string[] = keys): Promise<Step[]> {
    const [outbox, from] = [this.#outbox, this.written.length]
    for (const key of [...Array.from({ length: extra }, () => this.#random.pick(orders)), ...orders]) {
      const number = (this.written.findLast((step) => step.key === key)?.number ?? 0) + 1
      const event = { topic: this.topic, key, type, payload: number }
      const { eventId } = await outbox.transaction(this.#pool, (tx) => outbox.enqueue(tx, event))
      this.written.push({ eventId, key, number })
    }
    return this.written.slice(from)
  }

  /** Writes steps as `write` does, and waits until the broker has them. */
  async publish(extra?: number, type?: string, orders?: readonly string[]): Promise<Step[]> {
    const steps = await this.write(extra, type, orders)
    await this.published()
    return steps
  }

  published(): Promise<void> {
    const unpublished = `select status, last_error from outbox.events where status <> 'published' limit 1`
    return eventually(async () => expect((await this.#pool.query(unpublished)).rows).toEqual([]))
  }
}
