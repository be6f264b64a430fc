import { createOutbox, fromPg } from '@inorder/core'
import { handlerPublisher } from '@inorder/core/handlers'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import { Inject, Injectable, type OnApplicationShutdown, type Provider, Scope } from '@nestjs/common'
import type pg from 'pg'
import { expect, test } from 'vitest'
import { InorderModule, InorderOutbox, outboxToken, Transactional } from '../src/index.ts'
import { createLifeCycle, lifeCycleModules } from '../src/life-cycle.ts'
import { committed, moduleOf, OrderRows, outboxModule, shopPool, startApplication } from './shop-fixture.ts'

@Injectable()
class Shop {
  @Inject(OrderRows) private readonly rows!: OrderRows

  @Transactional()
  place(id: string): Promise<void> {
    return this.rows.insert(id)
  }
}

const soon = (): { signal: AbortSignal } => ({ signal: AbortSignal.timeout(20_000) })

test('the relay runs as long as the application, and ends before the pool', async () => {
  const pool = await shopPool()
  const broker = memoryBroker()

  @Injectable()
  class Pool implements OnApplicationShutdown {
    async onApplicationShutdown(): Promise<void> {
      // The fixture closes the application again.
      if (!pool.ending) await pool.end()
    }
  }

  const relay = { publisher: memoryPublisher(broker) }
  const application = await startApplication([outboxModule(pool, relay)], [Pool, OrderRows, Shop])
  const outbox = application.get(InorderOutbox)
  expect(outbox.relay?.health().state).toBe('running')
  await application.get(Shop).place('order-1')
  await broker.until(({ count }) => count === 1, soon())

  await application.close()
  expect(outbox.relay?.health()).toMatchObject({ state: 'stopped', eventsInFlight: 0, publisher: { state: 'closed' } })
  expect(pool.totalCount).toBe(0)
})

test('an application starts while its broker is down, and publishes when it is back', async () => {
  const pool = await shopPool()
  const broker = memoryBroker()
  const outage = broker.unavailable()
  const relay = { publisher: memoryPublisher(broker) }
  const application = await startApplication([outboxModule(pool, relay)], [OrderRows, Shop])
  await application.get(Shop).place('order-1')
  outage.end()
  await broker.until(({ count }) => count === 1, soon())
})

test('an application without relay options only writes', async () => {
  const pool = await shopPool()
  const application = await startApplication([outboxModule(pool)], [OrderRows, Shop])
  await application.get(Shop).place('order-1')
  expect(application.get(InorderOutbox).relay).toBeUndefined()
  expect((await pool.query('select from outbox.relays')).rowCount).toBe(0)
})

test('outboxes with names have separate transactions', async () => {
  const [shopDb, billingDb] = [await shopPool(), await shopPool()]

  @Injectable()
  class Billing {
    @Inject(outboxToken('billing')) private readonly outbox!: InorderOutbox<pg.PoolClient>
    @Inject(Shop) private readonly shop!: Shop

    @Transactional('billing')
    async bill(id: string): Promise<void> {
      await this.shop.place(id)
      await this.outbox.enqueue({ topic: 'invoices', key: id, payload: {} })
      throw new Error('no money')
    }
  }

  const billing = InorderModule.forRootAsync({
    name: 'billing',
    useFactory: () => ({ outbox: createOutbox({ client: fromPg(billingDb) }), db: billingDb }),
  })
  const application = await startApplication([outboxModule(shopDb), billing], [OrderRows, Shop, Billing])
  await expect(application.get(Billing).bill('order-1')).rejects.toThrow('no money')
  expect(await committed(shopDb)).toEqual({ orders: ['order-1'], events: ['order-1'] })
  expect(await committed(billingDb)).toEqual({ orders: [], events: [] })
})

test('wrong options keep the application from starting, and the error names them', async () => {
  const wrong = InorderModule.forRoot({ outbox: {}, pool: {} } as never)
  await expect(startApplication([wrong], [])).rejects.toThrow(
    /InorderModule: outbox must have enqueue.*pool is not an option; the options are outbox, db, relay; db is required/,
  )
})

/** A provider that records the state of the relay in each hook. */
function witness(states: unknown[]): Provider {
  return {
    provide: 'witness',
    inject: [InorderOutbox],
    useFactory(outbox: InorderOutbox) {
      const record = (): unknown => states.push(outbox.relay?.health().state)
      return { onApplicationBootstrap: record, onModuleDestroy: record }
    },
  }
}

test('the relay starts after the hooks of all modules, and stops before the first is destroyed', async () => {
  const states: unknown[] = []
  const providers = [witness(states)]
  const inorder = outboxModule(await shopPool(), { publisher: memoryPublisher(memoryBroker()) })
  const others = [moduleOf({ providers, global: true }), moduleOf({ providers, imports: [moduleOf({ providers })] })]
  const application = await startApplication([inorder, ...others], providers)
  expect(states.splice(0)).toEqual(['new', 'new', 'new', 'new'])
  await application.close()
  expect(states).toEqual(['stopped', 'stopped', 'stopped', 'stopped'])
})

test.each(['onApplicationBootstrap', 'onModuleDestroy'])('drain publishes the event of %s', async (hook) => {
  const broker = memoryBroker()
  const counts: number[] = []
  const useFactory = (outbox: InorderOutbox): object => ({
    async [hook]() {
      await outbox.transaction(() => outbox.enqueue({ topic: 'workers', key: 'worker-1', payload: {} }))
      await outbox.relay?.drain()
      counts.push(broker.count)
    },
  })
  const inorder = outboxModule(await shopPool(), { publisher: memoryPublisher(broker) })
  const application = await startApplication([inorder], [{ provide: 'worker', inject: [InorderOutbox], useFactory }])
  await application.close()
  expect(counts).toEqual([1])
})

test('no relay runs after a start that failed in a hook, or in another relay', async () => {
  const [pool, withoutOutbox] = [await shopPool(), await shopPool()]
  await withoutOutbox.query('drop schema outbox cascade')
  const relay = (): { publisher: ReturnType<typeof memoryPublisher> } => ({
    publisher: memoryPublisher(memoryBroker()),
  })
  const outbox = createOutbox({ client: fromPg(withoutOutbox) })
  const failingHook = { onApplicationBootstrap: () => Promise.reject(new Error('no cache')) }
  for (const [failing, message, state] of [
    [moduleOf({ providers: [{ provide: 'cache', useValue: failingHook }] }), 'no cache', 'new'],
    [InorderModule.forRoot({ name: 'billing', outbox, db: withoutOutbox, relay: relay() }), 'migrate', 'stopped'],
  ] as const) {
    const seen: InorderOutbox[] = []
    const spy = { provide: 'spy', inject: [InorderOutbox], useFactory: (each: InorderOutbox) => seen.push(each) }
    await expect(startApplication([outboxModule(pool, relay()), failing], [spy])).rejects.toThrow(message)
    expect(seen[0]?.relay?.health().state).toBe(state)
  }
})

test('a service that uses the outbox can handle events', async () => {
  const pool = await shopPool()
  const relay = InorderModule.forRelay({
    imports: [moduleOf({ providers: [OrderRows, Shop], exports: [Shop] })],
    inject: [Shop],
    useFactory: (shop: Shop) => ({
      publisher: handlerPublisher({ orders: ({ key }) => (key === 'order-1' ? shop.place('gift') : undefined) }),
    }),
  })
  const application = await startApplication([outboxModule(pool), relay], [])
  expect(application.get(InorderOutbox).relay?.health().state).toBe('running')
  await application.get(Shop).place('order-1')
  await expect.poll(async () => (await committed(pool)).orders).toEqual(['gift', 'order-1'])
})

const alias = { provide: 'alias', useExisting: 'made' }
const made = { provide: 'made', inject: [{ token: OrderRows, optional: true }], useFactory: () => ({}) }
const direct = { provide: 'direct', inject: [InorderOutbox], useFactory: () => ({}) }

test.each([
  ['direct', 'inject of forRootAsync -> direct -> InorderOutbox'],
  [OrderRows, 'inject of forRootAsync -> OrderRows -> InorderOutbox'],
  [Shop, 'inject of forRootAsync -> Shop -> OrderRows -> InorderOutbox'],
  ['alias', 'inject of forRootAsync -> alias -> made -> OrderRows -> InorderOutbox'],
])('an outbox that needs itself is refused with the path: %#', async (token, path) => {
  const services = moduleOf({ providers: [OrderRows, Shop, alias, made, direct], exports: [token] })
  const shared = moduleOf({ global: true, imports: [services], exports: [services] })
  const inorder = InorderModule.forRootAsync({ inject: [token], useFactory: () => ({}) as never })
  await expect(startApplication([shared, inorder], [])).rejects.toThrow(`${path}. Move the relay`)
})

const publisher = handlerPublisher({ orders: () => undefined })
const perRequest = moduleOf({
  providers: [{ provide: 'user', scope: Scope.REQUEST, useFactory: () => ({}) }],
  exports: ['user'],
})

test.each([
  ['did not end within 1 ms', { useFactory: () => new Promise<never>(() => undefined), timeoutMs: 1 }],
  ['no secret', { useFactory: () => Promise.reject(new Error('no secret')) }],
  ['request-scoped', { imports: [perRequest], inject: ['user'], useFactory: () => ({ publisher }) }],
  ['already has a relay', { useFactory: () => ({ publisher }) }],
])('a factory that cannot give a relay fails the start: %s', async (message, factory) => {
  const modules = [outboxModule(await shopPool(), { publisher }), InorderModule.forRelay(factory)]
  await expect(startApplication(modules, [])).rejects.toThrow(message)
})

test('a version of Nest whose modules have no distance is refused', () => {
  const modules = new Map(lifeCycleModules.map((metatype) => [metatype.name, { metatype }]))
  expect(() => createLifeCycle(modules as never)).toThrow('no "distance" to set')
})
