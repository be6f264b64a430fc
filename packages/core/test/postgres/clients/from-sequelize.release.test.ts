import { AsyncLocalStorage } from 'node:async_hooks'
import { freshDatabase } from '@inorder/harness'
import { Sequelize, type Transaction } from 'sequelize'
import { expect, it, onTestFinished } from 'vitest'
import { deliver, enqueued } from '../../../src/entries/testing.ts'
import { createOutbox, fromSequelize } from '../../../src/index.ts'
import { gate } from '../../support/gate.ts'
import { clientPromises } from './client-promises.ts'
import { event, openShop } from './library.ts'
import { open, savepoints, withHook } from './sequelize-library.ts'

clientPromises(
  'Sequelize',
  {
    sessions: 'own',
    withHook,
    savepoints,
    ends: { committed: (tx) => (tx as Transaction).commit(), undone: (tx) => (tx as Transaction).rollback() },
    isUnguarded: true,
  },
  open,
)

it.each([false, true])(
  'Sequelize: a hook may recognise its transaction and set the tenant in it, with serializeWrites: %s',
  async (serializeWrites) => {
    await using shop = await openShop(open)
    await using outbox = createOutbox({ client: shop.library.client, serializeWrites })
    const sequelize = shop.library.db as Sequelize
    const withoutTenant = new Set<unknown>()
    sequelize.addHook('beforeQuery', async ({ transaction }) => {
      if (transaction && withoutTenant.delete(transaction))
        await sequelize.query(`select set_config('app.tenant', '7', true)`, { transaction })
    })
    await sequelize.transaction(async (tx) => {
      withoutTenant.add(tx)
      await Promise.all([1, 2, 3].map((payload) => outbox.enqueue(tx, { ...event, payload })))
      expect(await sequelize.query('show app.tenant', { transaction: tx, plain: true })).toEqual({ 'app.tenant': '7' })
    })
    expect((await enqueued(outbox)).map(({ payload }) => payload)).toEqual([1, 2, 3])
  },
)

it('Sequelize: a call leaves no event behind if a hook has failed the statement that takes its lock', async () => {
  const errors: Error[] = []
  await using shop = await openShop(withHook(() => Promise.all(errors.splice(0).map((error) => Promise.reject(error)))))
  await using outbox = createOutbox({ client: shop.library.client, serializeWrites: true })
  await shop.library.begin(async (tx) => {
    errors.push(new Error('The tenant is unknown'))
    await expect(outbox.enqueue(tx, event)).rejects.toThrow()
    await outbox.enqueue(tx, event)
  })
  expect(await shop.take()).toMatchObject({ events: 1 })
})

it.each(['timed out', 'failed'])(
  'Sequelize with useCLS: a handler that has %s cannot write through the pool',
  async (how) => {
    const context = new AsyncLocalStorage<Map<string, unknown>>()
    Sequelize.useCLS({
      bind: (work: () => unknown) => AsyncLocalStorage.bind(work),
      run: (work: () => unknown) => context.run(new Map(context.getStore()), work),
      get: (key: string) => context.getStore()?.get(key),
      set: (key: string, value: unknown) => context.getStore()?.set(key, value),
    })
    onTestFinished(() => void Reflect.deleteProperty(Sequelize, '_cls'))
    const sequelize = new Sequelize(await freshDatabase('create table orders (id int)'), { logging: false })
    onTestFinished(() => sequelize.close())
    await sequelize.authenticate()
    const ended = gate()
    let write: Promise<unknown> | undefined
    function orders(): Promise<unknown> {
      write = ended.opened.then(() => sequelize.query('insert into orders values (1)'))
      return how === 'failed' ? Promise.reject(new Error('no stock')) : write
    }
    const options = { client: fromSequelize(sequelize), handlers: { orders }, handlerTimeoutMs: 2000 }
    await expect(deliver(options, { topic: 'orders', key: 1, payload: null })).rejects.toThrow()
    ended.open()
    await expect(write).rejects.toThrow('rollback has been called')
    expect(await sequelize.query('table orders', { type: 'SELECT' })).toEqual([])
  },
)
