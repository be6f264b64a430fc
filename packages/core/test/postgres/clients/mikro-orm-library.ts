import * as newer from '@mikro-orm/postgresql'
import * as older from 'mikro-orm-postgresql-6'
import type { SqlEntityManager } from 'mikro-orm-postgresql-6'
import { fromMikroOrm } from '../../../src/index.ts'
import type { Library } from './library.ts'

export interface Account {
  id: number
  balance: number
}
export const inside = (tx: unknown): SqlEntityManager => tx as SqlEntityManager

export const mikroOrmVersions = [
  ['MikroORM 6', older],
  ['MikroORM 7', newer as unknown as typeof older],
] as const

/** These are the schemas that the shared tests create. */
const ignoreSchema = ['outbox', 'inbox_billing', 'Second "Outbox"', 'large_ids']

export function mikroOrmLibrary(version: typeof older) {
  const { EntitySchema, MikroORM } = version
  // Both pools report each connection that they find ended.
  const quiet = version === older ? { driverOptions: { log: { warn: () => undefined } } } : { logger: () => undefined }
  const orders = new EntitySchema<{ id: number }>({
    name: 'order',
    tableName: 'orders',
    properties: { id: { type: 'number', primary: true } },
  })
  const accounts = new EntitySchema<Account>({
    name: 'accounts',
    properties: { id: { type: 'number', primary: true }, balance: { type: 'number' } },
  })

  async function open(url: string, max: number): Promise<Library> {
    const orm = await MikroORM.init({
      clientUrl: url,
      entities: [orders, accounts],
      pool: { min: 0, max },
      schemaGenerator: { ignoreSchema },
      ...quiet,
    })
    const em = orm.em.fork()
    return {
      client: fromMikroOrm(orm.em),
      db: em,
      begin: (work) => em.transactional((inner) => work(inner)),
      insertOrder: (tx, id) => inside(tx).insert(orders, { id }),
      run: (tx, text) => inside(tx).execute(text),
      outside: { 'the entity manager': ['NOT_IN_TRANSACTION', em], 'the global one': ['NOT_IN_TRANSACTION', orm.em] },
      close: () => orm.close(),
    }
  }

  return { MikroORM, orders, accounts, open }
}

export const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<unknown> =>
  inside(tx).transactional((inner) => work(inner))
