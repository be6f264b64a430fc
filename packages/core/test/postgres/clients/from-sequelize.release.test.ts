import { AsyncLocalStorage } from 'node:async_hooks'
import { freshDatabase } from '@inorder/harness'
import { DataTypes, Sequelize, type Transaction } from 'sequelize'
import { expect, it, onTestFinished } from 'vitest'
import { deliver } from '../../../src/entries/testing.ts'
import { fromSequelize } from '../../../src/index.ts'
import { gate } from '../../support/gate.ts'
import { clientPromises } from './client-promises.ts'
import { event, type Library, openShop } from './library.ts'

function open(url: string, max: number): Promise<Library> {
  const sequelize = new Sequelize(url, { logging: false, pool: { max } })
  const fields = { id: { type: DataTypes.BIGINT, primaryKey: true } }
  const orders = sequelize.define('order', fields, { tableName: 'orders', timestamps: false })
  return Promise.resolve({
    client: fromSequelize(sequelize),
    db: sequelize,
    begin: (work) => sequelize.transaction((transaction) => work(transaction)),
    insertOrder: (tx, id) => orders.create({ id }, { transaction: tx as Transaction }),
    run: (tx, text) => sequelize.query(text, { transaction: tx as Transaction }),
    outside: { sequelize: ['NOT_A_TRANSACTION', sequelize] },
    close: () => sequelize.close(),
  })
}

clientPromises(
  'Sequelize',
  {
    sessions: 'own',
    withHook: (hook) => async (url, max) => {
      const library = await open(url, max)
      const sequelize = library.db as Sequelize
      sequelize.addHook('beforeQuery', () => hook().then(() => undefined))
      return library
    },
    savepoints: (tx, work) =>
      sequelizeOf(tx).transaction({ transaction: tx as Transaction }, (transaction) => work(transaction)),
    ends: { committed: (tx) => (tx as Transaction).commit(), undone: (tx) => (tx as Transaction).rollback() },
    isUnguarded: true,
  },
  open,
)

function sequelizeOf(tx: unknown): Sequelize {
  return (tx as { readonly sequelize: Sequelize }).sequelize
}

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

it('without a hook, overlapping calls of enqueue are sent before a later savepoint of Sequelize', async () => {
  await using shop = await openShop(open)
  const sequelize = shop.library.db as Sequelize
  await sequelize.transaction((transaction) =>
    Promise.allSettled([
      ...[1, 2, 3].map(() => shop.outbox.enqueue(transaction, event)),
      sequelize.transaction({ transaction }, () =>
        shop.library.run(transaction, 'select 1').then(() => Promise.reject(new Error('optional'))),
      ),
    ]),
  )
  expect(await shop.take()).toMatchObject({ events: 3 })
})
