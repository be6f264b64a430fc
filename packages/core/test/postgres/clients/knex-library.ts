import knexFactory, { type Knex } from 'knex'
import { fromKnex } from '../../../src/index.ts'
import type { Library } from './library.ts'

export const inside = (tx: unknown): Knex.Transaction => tx as Knex.Transaction

export function open(url: string, max: number, postProcessResponse?: (result: unknown) => unknown): Promise<Library> {
  const knex = knexFactory({
    client: 'pg',
    connection: url,
    pool: { min: 0, max },
    // It reports each connection that it finds ended.
    log: { warn: () => undefined },
    ...(postProcessResponse === undefined ? {} : { postProcessResponse }),
  })
  return Promise.resolve({
    client: fromKnex(knex),
    db: knex,
    begin: (work) => knex.transaction((trx) => work(trx)),
    insertOrder: (tx, id) => inside(tx)('orders').insert({ id }),
    run: (tx, text) => inside(tx).raw(text),
    outside: { knex: ['NOT_A_TRANSACTION', knex], 'a query builder': ['NOT_A_TRANSACTION', knex('orders')] },
    close: () => knex.destroy(),
  })
}

export const savepoints = (tx: unknown, work: (tx: unknown) => Promise<void>): Promise<unknown> =>
  inside(tx).transaction((inner) => work(inner))
