import {
  createOutbox,
  defineEvents,
  fromPg,
  OutboxError,
  type PgClient,
  type PgPool,
  type Receiver,
  type StandardSchema,
} from '@inorder/core'
import { type Consumer, inBatches } from '@inorder/core/consumer'
import { deliver } from '@inorder/core/testing'
import { type MemoryBroker, memoryBroker, memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import { type DynamicModule, type INestApplicationContext, Inject, Injectable, Scope } from '@nestjs/common'
import pg from 'pg'
import { describe, expect, expectTypeOf, onTestFinished, test } from 'vitest'
import {
  consumerToken,
  type InorderConsumerOptions,
  InorderModule,
  InorderOutbox,
  Transactional,
  type UnnamedConsumerOptions,
} from '../src/index.ts'
import { committed, moduleOf, OrderRows, outboxModule, shopPool, startApplication } from './shop-fixture.ts'

@Injectable()
class Shop {
  @Inject(OrderRows) private readonly rows!: OrderRows
  @Inject(InorderOutbox) readonly outbox!: InorderOutbox

  @Transactional()
  place(id: string): Promise<void> {
    return this.rows.insert(id)
  }
}

const shopModule = (): DynamicModule => moduleOf({ providers: [OrderRows, Shop], exports: [Shop] })

/** A broker with an event of the topic `carts` for each key, from another service. */
async function brokerWith(...keys: string[]): Promise<MemoryBroker> {
  const pool = await shopPool()
  await using outbox = createOutbox({ client: fromPg(pool) })
  const events = keys.map((key) => ({ topic: 'carts', type: 'cart.paid', key, payload: { total: 10 } }))
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, events))
  const broker = memoryBroker()
  await outbox.relay({ publisher: memoryPublisher(broker) }).drain()
  return broker
}

async function drained(application: INestApplicationContext, broker: MemoryBroker, name = 'shop') {
  await broker.untilReceived(name, { signal: AbortSignal.timeout(20_000) })
  return application.get<Consumer>(consumerToken(name)).drain()
}

type Options = UnnamedConsumerOptions<PgClient, PgPool | PgClient>

function optionsOf(db: pg.Pool, receiver: Receiver = memoryReceiver(memoryBroker())): Options {
  const handlers = { carts: () => undefined }
  return { client: fromPg(db), db, receiver, concurrency: 2, maxAttempts: 1, handlers }
}

function consumerModule(options: Options, more: Partial<InorderConsumerOptions> = {}): DynamicModule {
  return InorderModule.forConsumer({ name: 'shop', migrate: true, useFactory: () => options, ...more })
}

function consumerWithShop(useFactory: (shop: Shop) => Options): DynamicModule {
  return InorderModule.forConsumer({ name: 'shop', migrate: true, imports: [shopModule()], inject: [Shop], useFactory })
}

function secondPool({ options }: pg.Pool): pg.Pool {
  const pool = new pg.Pool({ connectionString: options.connectionString })
  onTestFinished(() => pool.end())
  return pool
}

test.each<[string, Partial<Options>]>([
  ['a handler of null', { handlers: { carts: null } }],
  ['otherwise: null', { handlers: { orders: () => undefined }, otherwise: null }],
])('forConsumer ignores events with %s, and the inbox stores them as skipped', async (_, ignoring) => {
  const [pool, broker] = await Promise.all([shopPool(), brokerWith('first', 'second')])
  const consumer = consumerModule({ ...optionsOf(pool, memoryReceiver(broker)), ...ignoring })
  const application = await startApplication([consumer], [])
  expect(await drained(application, broker)).toMatchObject({ handled: 0, failed: 0 })
  const operator = application.get<Consumer>(consumerToken('shop')).operator({ actor: 'jane' })
  expect((await operator.events({ skipped: true })).rows).toHaveLength(2)
})

describe('the services of a handler', () => {
  test.each<[string, (pool: pg.Pool) => pg.Pool, Partial<InorderConsumerOptions>, 'handlers' | 'otherwise', string[]]>([
    ['commit and roll back with it', (pool) => pool, {}, 'handlers', ['good']],
    ['do so in otherwise', (pool) => pool, {}, 'otherwise', ['good']],
    ['do so with a listed outbox of another pool', secondPool, { outboxes: [InorderOutbox] }, 'handlers', ['good']],
    [
      'have their own transactions without a listed outbox',
      (pool) => pool,
      { outboxes: [] },
      'handlers',
      ['bad', 'good'],
    ],
  ])('%s', async (_, dbOf, more, where, kept) => {
    const [pool, broker] = await Promise.all([shopPool(), brokerWith('good', 'bad')])
    const options = optionsOf(dbOf(pool), memoryReceiver(broker))
    const consumer = InorderModule.forConsumer({
      name: 'shop',
      migrate: true,
      ...more,
      imports: [shopModule()],
      inject: [Shop],
      useFactory(shop: Shop): Options {
        async function carts({ key }: { key: string | null }): Promise<void> {
          await shop.place(String(key))
          if (key === 'bad') throw new Error('out of stock')
        }
        return { ...options, ...(where === 'handlers' ? { handlers: { carts } } : { handlers: {}, otherwise: carts }) }
      },
    })
    const application = await startApplication([consumer, outboxModule(pool)], [])
    expect(await drained(application, broker)).toMatchObject({ handled: 1, failed: 1 })
    expect(await committed(pool)).toEqual({ orders: kept, events: kept })
  })

  test('commit and roll back with a batch handler, which gets its events in one call', async () => {
    const [pool, broker] = await Promise.all([shopPool(), brokerWith('good', 'bad')])
    const sizes: number[] = []
    const consumer = consumerWithShop((shop) => ({
      ...optionsOf(pool, memoryReceiver(broker)),
      concurrency: 1,
      keysPerTransaction: 2,
      handlers: {
        carts: inBatches(async (events) => {
          sizes.push(events.length)
          for (const { key } of events) await shop.place(String(key))
          if (events.some(({ key }) => key === 'bad')) throw new Error('out of stock')
        }),
      },
    }))
    const application = await startApplication([consumer, outboxModule(pool)], [])
    await expect
      .poll(() => application.get<Consumer>(consumerToken('shop')).counts())
      .toMatchObject({ handled: 1, failed: 1 })
    expect([sizes, await committed(pool)]).toEqual([[2, 1, 1], { orders: ['good'], events: ['good'] }])
  })

  test('are part of its transaction although it forgot to await them', async () => {
    const [pool, broker] = await Promise.all([shopPool(), brokerWith('good', 'bad')])
    const consumer = consumerWithShop((shop) => ({
      ...optionsOf(pool, memoryReceiver(broker)),
      handlers: {
        carts({ key }) {
          void shop.place(String(key))
          if (key === 'bad') void shop.outbox.enqueue({ topic: '', key, payload: 1 })
        },
      },
    }))
    const application = await startApplication([consumer, outboxModule(pool)], [])
    expect(await drained(application, broker)).toMatchObject({ handled: 1, failed: 1 })
    expect(await committed(pool)).toEqual({ orders: ['good'], events: ['good'] })
  })

  test('get no transaction of their own after it has failed', async () => {
    const [pool, broker] = await Promise.all([shopPool(), brokerWith('late')])
    let resume = (): void => undefined
    let branch: Promise<unknown> = Promise.resolve()
    const consumer = consumerWithShop((shop) => ({
      ...optionsOf(pool, memoryReceiver(broker)),
      handlers: {
        carts() {
          branch = new Promise<void>((resolve) => (resume = resolve)).then(() => shop.place('late'))
          return Promise.all([branch, Promise.reject(new Error('out of stock'))])
        },
      },
    }))
    const application = await startApplication([consumer, outboxModule(pool)], [])
    expect(await drained(application, broker)).toMatchObject({ failed: 1 })
    resume()
    await expect(branch).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    expect(await committed(pool)).toEqual({ orders: [], events: [] })
  })
})

test('an application without an outbox runs several consumers, with typed events and transactions', async () => {
  const [db, broker] = await Promise.all([shopPool(), brokerWith('cart-1')])
  await db.query('drop schema outbox cascade')
  const schema: StandardSchema<{ total: number }> = {
    '~standard': { version: 1, vendor: 'the test', validate: (value) => ({ value: value as { total: number } }) },
  }
  const events = defineEvents({ 'cart.paid': { topic: 'carts', schema, key: () => null } })
  const consumers = ['billing', 'audit'].map((name) =>
    InorderModule.forConsumer({
      name,
      migrate: true,
      imports: [moduleOf({ providers: [{ provide: 'pool', useValue: db }], exports: ['pool'] })],
      inject: ['pool'],
      async useFactory(pool: pg.Pool) {
        await pool.query('select')
        return {
          client: fromPg(pool),
          db: pool,
          receiver: memoryReceiver(broker),
          concurrency: 1,
          events,
          handlers: {
            async 'cart.paid'({ payload }, { tx }) {
              expectTypeOf(payload).toEqualTypeOf<{ total: number }>()
              expectTypeOf(tx).not.toBeAny()
              await tx.query('insert into orders values ($1)', [`${name} ${String(payload.total)}`])
            },
          },
        }
      },
    }),
  )
  const application = await startApplication(consumers, [])
  for (const name of ['billing', 'audit']) await drained(application, broker, name)
  expect((await db.query('select id from orders order by id')).rows).toEqual([{ id: 'audit 10' }, { id: 'billing 10' }])
})

/** A provider that records the state of the consumer in each hook. */
function witness(states: unknown[], seen: Consumer[] = []) {
  return {
    provide: 'witness',
    inject: [consumerToken('shop')],
    useFactory(consumer: Consumer) {
      seen.push(consumer)
      const record = (): unknown => states.push(consumer.health().state)
      return { onApplicationBootstrap: record, onModuleDestroy: record }
    },
  }
}

describe('a consumer', () => {
  test('starts after the hooks of all modules, also without its broker, and stops before the first is destroyed', async () => {
    const [pool, broker] = [await shopPool(), memoryBroker()]
    broker.unavailable()
    const states: unknown[] = []
    const providers = [witness(states)]
    const consumer = consumerModule({ ...optionsOf(pool, memoryReceiver(broker)), onSignal: () => undefined })
    const application = await startApplication([consumer, moduleOf({ providers, global: true })], providers)
    expect(states.splice(0)).toEqual(['new', 'new'])
    const health = application.get<Consumer>(consumerToken('shop')).health()
    expect(health).toMatchObject({ state: 'running', receiver: { status: 'connecting' } })
    await application.close()
    expect(states).toEqual(['stopped', 'stopped'])
    expect(pool.idleCount).toBe(pool.totalCount)
  })

  test('with an unsafe queue fails the start, and no other consumer or relay runs', async () => {
    const pool = await shopPool()
    const check = (): Promise<void> => Promise.reject(new OutboxError('QUEUE_UNSAFE', 'Remove the redrive policy'))
    const unsafe = consumerModule(optionsOf(pool, { ...memoryReceiver(memoryBroker()), check }), { name: 'unsafe' })
    const relay = outboxModule(pool, { publisher: memoryPublisher(memoryBroker()) })
    const seen: Consumer[] = []
    await expect(
      startApplication([consumerModule(optionsOf(pool)), unsafe, relay], [witness([], seen)]),
    ).rejects.toMatchObject({ code: 'QUEUE_UNSAFE' })
    expect(seen[0]?.health()).toMatchObject({ state: 'stopped', receiver: { status: 'stopped' } })
    expect(pool.idleCount).toBe(pool.totalCount)
  })

  const injecting = (pool: pg.Pool, provider: object): DynamicModule[] => [
    InorderModule.forConsumer({
      name: 'shop',
      imports: [
        moduleOf({ providers: [{ provide: 'service', useFactory: () => ({}), ...provider }], exports: ['service'] }),
      ],
      inject: ['service'],
      useFactory: () => optionsOf(pool),
    }),
  ]

  test.each<[string, (pool: pg.Pool) => DynamicModule[]]>([
    ['no outbox has the same db', (pool) => [consumerModule(optionsOf(secondPool(pool))), outboxModule(pool)]],
    [
      'outboxes has InorderOutbox, which no',
      (pool) => [consumerModule(optionsOf(pool), { outboxes: [InorderOutbox] })],
    ],
    ['another consumer has this name', (pool) => [1, 2].map(() => consumerModule(optionsOf(pool), { migrate: false }))],
    ['returns the name other', (pool) => [consumerModule({ ...optionsOf(pool), name: 'other' } as Options)]],
    ['carts must be a function', (pool) => [consumerModule({ ...optionsOf(pool), handlers: { carts: 1 as never } })]],
    ['client is required', () => [consumerModule(undefined as never)]],
    ['migrate', (pool) => [consumerModule(optionsOf(pool), { migrate: false })]],
    ['request-scoped', (pool) => injecting(pool, { scope: Scope.REQUEST })],
    ['forConsumer -> service -> Inorder consumer shop', (pool) => injecting(pool, { inject: [consumerToken('shop')] })],
  ])('that cannot work fails the start: %s', async (message, modules) => {
    await expect(startApplication(modules(await shopPool()), [])).rejects.toThrow(message)
  })

  test('is refused with all wrong options of forConsumer', () => {
    expect(() => InorderModule.forConsumer({ migrate: 1, outboxes: 'shop', handlers: {} } as never)).toThrow(
      /migrate must be true or false.*outboxes must be a list.*handlers is not an option.*name is required.*useFactory is required/,
    )
  })
})

test('deliver rolls back a transactional method if the injected outbox begins its transaction', async () => {
  const pool = await shopPool()
  const app = await startApplication([outboxModule(pool)], [OrderRows, Shop])
  const handlers = { carts: () => app.get(Shop).place('order-1') }
  const event = { topic: 'carts', key: 'order-1', payload: {} }

  const outbox = app.get<InorderOutbox<pg.PoolClient>>(InorderOutbox)
  const client = fromPg(pool)
  client.transaction = (_db, work) => outbox.transaction(work)
  await deliver({ client, handlers }, event, { rollBack: true })

  expect(await committed(pool)).toEqual({ orders: [], events: [] })
  await deliver({ client, handlers }, event)
  expect(await committed(pool)).toEqual({ orders: ['order-1'], events: ['order-1'] })
})
