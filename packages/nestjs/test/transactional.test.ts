import { AsyncResource } from 'node:async_hooks'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Inject, Injectable, SetMetadata } from '@nestjs/common'
import { Reflector } from '@nestjs/core'
import type pg from 'pg'
import { expect, test } from 'vitest'
import { InorderOutbox, testOutbox, Transactional } from '../src/index.ts'
import { committed, OrderRows, outboxModule, shopPool, startApplication } from './shop-fixture.ts'

@Injectable()
class Shop {
  @Inject(InorderOutbox) readonly outbox!: InorderOutbox<pg.PoolClient>
  @Inject(OrderRows) private readonly rows!: OrderRows

  @Transactional()
  @SetMetadata('role', 'customer')
  async place(id: string): Promise<string> {
    await this.rows.insert(id)
    return id
  }

  @Transactional()
  async placeAndFail(id: string): Promise<void> {
    await this.place(id)
    throw new Error('no money')
  }

  @Transactional()
  async placeAll(...ids: string[]): Promise<void> {
    await Promise.all(ids.map((id) => this.place(id)))
  }

  @Transactional()
  async placeUnawaited(id: string): Promise<void> {
    void this.place(id)
    await Promise.resolve()
  }

  /** The event is refused long before the method ends. */
  @Transactional()
  async placeWithWrongEvent(id: string): Promise<void> {
    void this.outbox.enqueue({ topic: '', key: id, payload: { id } })
    await this.rows.insert(id)
  }

  /** Resolves with a function that runs code as if this transaction had started it. */
  @Transactional()
  later(): Promise<(work: () => Promise<unknown>) => Promise<unknown>> {
    return Promise.resolve(AsyncResource.bind((work) => work()))
  }
}

async function openShop(): Promise<{ pool: pg.Pool; shop: Shop; rows: OrderRows }> {
  const pool = await shopPool()
  const application = await startApplication([outboxModule(pool)], [OrderRows, Shop])
  return { pool, shop: application.get(Shop), rows: application.get(OrderRows) }
}

test('rows and events of a transactional method commit together, from any depth of the call', async () => {
  const { pool, shop } = await openShop()
  expect(await shop.place('order-1')).toBe('order-1')
  expect(await committed(pool)).toEqual({ orders: ['order-1'], events: ['order-1'] })
})

test('an event that is refused rolls back the method that did not await it', async () => {
  const { pool, shop } = await openShop()
  await expect(shop.placeWithWrongEvent('order-1')).rejects.toMatchObject({ code: 'EVENT_INVALID' })
  expect(await committed(pool)).toEqual({ orders: [], events: [] })
})

test('a method that throws rolls back what the methods wrote that it called', async () => {
  const { pool, shop } = await openShop()
  await expect(shop.placeAndFail('order-1')).rejects.toThrow('no money')
  expect(await committed(pool)).toEqual({ orders: [], events: [] })
})

test('parallel requests have their own transactions, and parallel calls of one request share it', async () => {
  const { pool, shop } = await openShop()
  const failing = ['a', 'b', 'c'].map((id) => expect(shop.placeAndFail(id)).rejects.toThrow('no money'))
  await Promise.all([...failing, shop.placeAll('1', '2', '3'), shop.placeAll('4', '5'), shop.place('6')])
  const kept = ['1', '2', '3', '4', '5', '6']
  expect(await committed(pool)).toEqual({ orders: kept, events: kept })
  await expect(shop.placeAll('7', '1')).rejects.toThrow('duplicate key')
  expect(await committed(pool)).toEqual({ orders: kept, events: kept })
})

test('a call that still runs when another one fails ends before the rollback', async () => {
  const { pool, shop, rows } = await openShop()
  const ended: string[] = []
  const whole = shop.outbox.transaction(async () => {
    const failing = shop.placeAndFail('fast')
    const slow = shop.outbox.transaction(async () => {
      await expect(failing).rejects.toThrow('no money')
      await nextTurn()
      await rows.insert('slow')
      ended.push('slow')
    })
    await Promise.all([failing, slow])
  })
  await expect(whole).rejects.toThrow('no money')
  expect(ended).toEqual(['slow'])
  expect(await committed(pool)).toEqual({ orders: [], events: [] })
})

test('a transactional method that was not awaited commits with its caller', async () => {
  const { pool, shop } = await openShop()
  await shop.placeUnawaited('order-1')
  expect(await committed(pool)).toEqual({ orders: ['order-1'], events: ['order-1'] })
})

test('outside a transaction an event is refused, and the error says what to do', async () => {
  const { pool, shop, rows } = await openShop()
  const refusal = { code: 'NOT_IN_TRANSACTION', message: expect.stringContaining('@Transactional()') as string }
  await expect(shop.outbox.enqueue({ topic: 'orders', key: 'order-1', payload: {} })).rejects.toMatchObject(refusal)
  await expect(rows.insert('order-1')).rejects.toMatchObject(refusal)
  expect(await committed(pool)).toEqual({ orders: [], events: [] })
})

test('code that outlives its transaction is refused, and may begin a new one', async () => {
  const { pool, shop, rows } = await openShop()
  const afterwards = await shop.later()
  await expect(afterwards(() => rows.insert('late'))).rejects.toMatchObject({
    code: 'NOT_IN_TRANSACTION',
    message: expect.stringContaining('has ended') as string,
  })
  await afterwards(() => shop.place('new'))
  expect(await committed(pool)).toEqual({ orders: ['new'], events: ['new'] })
})

const handlings: Record<string, (call: Promise<void>) => unknown> = {
  'a catch': (call) => call.catch(() => undefined),
  async 'an await in other code'(call) {
    try {
      await call
    } catch {
      // The error is expected.
    }
  },
  'no code': () => undefined,
}

for (const [name, handle] of Object.entries(handlings))
  test(`an inner error that ${name} receives rolls the transaction back, whichever call ends first`, async () => {
    for (const first of ['inner', 'outer']) {
      const { pool, shop, rows } = await openShop()
      const cause = new Error('no mail')
      const whole = shop.outbox.transaction(async () => {
        await rows.insert('outer')
        let written = Promise.resolve()
        handle(
          shop.outbox.transaction(async () => {
            await (written = rows.insert('inner'))
            throw cause
          }),
        )
        if (first === 'inner') await written.then(() => nextTurn())
      })
      await expect(whole).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION', cause })
      expect(await committed(pool)).toEqual({ orders: [], events: [] })
    }
  })

test.each(['the module', 'testOutbox'])(
  'with %s, a reminder is cancelled only if the transaction commits',
  async (which) => {
    const outbox: InorderOutbox = which === 'testOutbox' ? testOutbox() : (await openShop()).shop.outbox
    const reminder = { topic: 'reminders', key: 'order-1', payload: {}, delayMs: 3_600_000 }
    const { eventId } = await outbox.transaction(() => outbox.enqueue(reminder))
    await expect(outbox.cancel(eventId)).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    const failing = outbox.transaction(() => outbox.cancel(eventId).then(() => Promise.reject(new Error('no money'))))
    await expect(failing).rejects.toThrow('no money')
    expect(await outbox.transaction(() => outbox.cancel(eventId))).toBe(true)
    expect(await outbox.transaction(() => outbox.cancel(eventId))).toBe(false)
  },
)

test.each(['below', 'above'])('a transactional method keeps its name, its length and metadata from %s', (where) => {
  const target = { place: (id: string, count: number) => Promise.resolve([id, count]) }
  const decorators = [Transactional() as MethodDecorator, SetMetadata('role', 'customer')]
  if (where === 'above') decorators.reverse()
  const before = Object.getOwnPropertyDescriptor(target, 'place')
  const method = Reflect.decorate(decorators, target, 'place', before).value as typeof target.place
  expect([method.name, method.length]).toEqual(['place', 2])
  expect(new Reflector().get<string>('role', method)).toBe('customer')
  expect(Reflect.getOwnMetadata('role', method)).toBe('customer')
})

test('an object from new uses the outbox that it holds, and a test outbox records only what commits', async () => {
  const outbox = testOutbox({ tx: { query: () => Promise.resolve() } })
  const rows = Object.assign(new OrderRows(), { outbox })
  const shop = Object.assign(new Shop(), { other: testOutbox({ name: 'billing' }), outbox, rows }) as Shop
  await shop.place('order-1')
  await expect(shop.placeAndFail('order-2')).rejects.toThrow('no money')
  await expect(outbox.enqueue({ topic: 'orders', key: 'order-3', payload: {} })).rejects.toThrow(
    'outside a transaction',
  )
  expect(outbox.events).toEqual([{ topic: 'orders', key: 'order-1', payload: { id: 'order-1' } }])
})

test('testOutbox records the events of overlapping calls in the order of the calls', async () => {
  const outbox = testOutbox()
  const of = (payload: number) => ({ topic: 'orders', key: 'a', payload })
  await outbox.transaction(() => Promise.all([outbox.enqueue([of(1), of(2)]), outbox.enqueue(of(3))]))
  expect(outbox.events).toEqual([of(1), of(2), of(3)])
})

test('a mock of the outbox without transactions is refused, and the error names testOutbox', async () => {
  const providers = [{ provide: InorderOutbox, useValue: { enqueue: () => undefined } }, OrderRows, Shop]
  const shop = (await startApplication([], providers)).get(Shop)
  expect(() => shop.place('order-1')).toThrow('provide testOutbox()')
})

test('an object that Nest did not create is refused', () => {
  expect(() => new Shop().place('order-1')).toThrow('Inject Shop instead of calling new.')
})
