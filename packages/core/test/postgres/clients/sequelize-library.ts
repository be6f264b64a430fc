import { DataTypes, Sequelize, type Transaction } from 'sequelize'
import { fromSequelize } from '../../../src/index.ts'
import type { Library, OpenLibrary } from './library.ts'

export function open(url: string, max: number): Promise<Library> {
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

export const withHook =
  (hook: () => Promise<unknown>): OpenLibrary =>
  async (url, max) => {
    const library = await open(url, max)
    const sequelize = library.db as Sequelize
    sequelize.addHook('beforeQuery', () => hook().then(() => undefined))
    return library
  }

function sequelizeOf(tx: unknown): Sequelize {
  return (tx as { readonly sequelize: Sequelize }).sequelize
}

export const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<unknown> =>
  sequelizeOf(tx).transaction({ transaction: tx as Transaction }, (transaction) => work(transaction))
