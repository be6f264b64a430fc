// Many applications run each of their tests in a transaction, which they roll back afterwards.
import 'reflect-metadata'
import { once } from 'node:events'
import { sql } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
import knexFactory from 'knex'
import { Kysely, sql as kyselySql, PostgresDialect } from 'kysely'
import pg from 'pg'
import { testTransaction } from 'pg-transactional-tests'
import postgres from 'postgres'
import { Sequelize } from 'sequelize'
import { DataSource } from 'typeorm'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { createConsumer } from '../../../src/entries/consumer.ts'
import { findOutboxes } from '../../../src/entries/many.ts'
import { deliver, enqueued } from '../../../src/entries/testing.ts'
import {
  createOutbox,
  fromDrizzle,
  fromKnex,
  fromKysely,
  fromPg,
  fromPostgresJs,
  fromSequelize,
  fromTypeOrm,
  type SqlClient,
} from '../../../src/index.ts'
import { handReceiver } from '../../support/consumer-fixture.ts'
import { freshOutbox } from '../../support/fresh-outbox.ts'
import { testPublisher } from '../../support/test-publisher.ts'
import { event, patientPool } from './library.ts'

type Client = SqlClient<unknown, unknown>

let url: string
beforeEach(async () => {
  url = await freshOutbox()
  await openPool().query('create table orders (id int primary key)')
})

function openPool(max = 1): pg.Pool {
  const pool = patientPool(url, max)
  onTestFinished(() => pool.end())
  return pool
}

async function openTypeOrm(): Promise<DataSource> {
  const db = await new DataSource({ type: 'postgres', url }).initialize()
  onTestFinished(() => db.destroy())
  return db
}

const countSql = 'select (select count(*)::int from orders) orders, (select count(*)::int from outbox.events) events'
const counts = async (db: Pick<pg.Pool, 'query'> = openPool()): Promise<unknown> =>
  (await db.query<object>(countSql)).rows[0]
const publisher = testPublisher((run) => ({ acknowledged: run.length }))

/** Closing the outbox waits for its wake-up. */
async function enqueueAndWake(client: Client): Promise<void> {
  await using outbox = createOutbox({ client })
  await outbox.transaction((tx) => outbox.enqueue(tx, event))
}

it.each<[string, (pool: pg.Pool) => Client | Promise<Client>]>([
  ['pg', fromPg],
  ['Drizzle', (pool) => fromDrizzle(drizzle(pool))],
  ['TypeORM', async () => fromTypeOrm(await openTypeOrm())],
])('with pg-transactional-tests and %s, a test sees its rows and leaves none behind', async (_, open) => {
  testTransaction.start()
  try {
    const pool = openPool()
    const client = await open(pool)
    await enqueueAndWake(client)
    expect(await enqueued(createOutbox({ client }))).toMatchObject([event])
    await pool.query('insert into orders values (1)')
    expect(await counts(pool)).toEqual({ orders: 1, events: 1 })
  } finally {
    await testTransaction.rollback()
  }
  expect(await counts()).toEqual({ orders: 0, events: 0 })
})

describe('a transaction that is open on a connection of the pool', () => {
  async function begin(pool: pg.Pool): Promise<pg.PoolClient> {
    const connection = await pool.connect()
    await connection.query('begin; insert into orders values (1); savepoint step')
    return connection
  }

  async function wake(pool: pg.Pool): Promise<void> {
    await using outbox = createOutbox({ client: fromPg(pool) })
    outbox.wake()
  }

  it.each(['reports', 'hides'])('survives a wake-up after a failed statement, if pg %s its status', async (how) => {
    const pool = openPool()
    const connection = await begin(pool)
    // Older versions of pg lack this method.
    if (how === 'hides') Object.assign(connection, { getTransactionStatus: undefined })
    await expect(connection.query('select 1 / 0')).rejects.toThrow('division by zero')
    connection.release()
    await wake(pool)
    await pool.query('rollback to savepoint step')
    expect(await counts(pool)).toEqual({ orders: 1, events: 0 })
  })

  it('survives a wake-up that has given up waiting for the connection', async () => {
    const pool = openPool()
    const connection = await begin(pool)
    await wake(pool)
    connection.release()
    expect(await counts(pool)).toEqual({ orders: 1, events: 0 })
  })

  it('survives the wake-up of an outbox that keeps its connection', async () => {
    // An unused pool without a listener for errors takes no connection back.
    const pool = new pg.Pool({ connectionString: url })
    onTestFinished(() => pool.end())
    const outbox = createOutbox({ client: fromPg(pool) })
    outbox.wake()
    await once(pool, 'remove')
    const connection = await begin(pool)
    connection.release()
    outbox.wake()
    await outbox.close()
    expect(await counts(pool)).toEqual({ orders: 1, events: 0 })
  })

  it('is rolled back by a relay, which warns and stores what it has published', async () => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    const pool = openPool(8)
    await enqueueAndWake(fromPg(pool))
    const connection = await begin(pool)
    connection.release()
    await using outbox = createOutbox({ client: fromPg(pool) })
    await outbox.relay({ publisher }).drain()
    expect(await openPool().query(`select from outbox.events where status = 'published'`)).toMatchObject({
      rowCount: 1,
    })
    expect(await counts()).toEqual({ orders: 0, events: 1 })
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('now rolled back'), 'InorderWarning')
  })
})

const refusal = { message: expect.stringContaining('was given a transaction') as string }

/** Each function runs `work` in a transaction, and commits that. `run` sends SQL in the transaction. */
const transactions: Record<
  string,
  (work: (client: Client, run: (text: string) => PromiseLike<unknown>) => Promise<void>) => Promise<unknown>
> = {
  Knex(work) {
    const knex = knexFactory({ client: 'pg', connection: url })
    onTestFinished(() => knex.destroy())
    return knex.transaction((trx) => work(fromKnex(trx), (text) => trx.raw(text)))
  },
  Drizzle: (work) =>
    drizzle(openPool()).transaction((tx) => work(fromDrizzle(tx), (text) => tx.execute(sql.raw(text)))),
  TypeORM: async (work) =>
    (await openTypeOrm()).transaction((manager) => work(fromTypeOrm(manager as never), (text) => manager.query(text))),
  'postgres.js'(work) {
    const db = postgres(url)
    onTestFinished(() => db.end())
    // A transaction has no address, so the real function would connect to the default server of this machine.
    const connect = (): never => expect.unreachable('The client has tried to connect without an address.')
    return db.begin((tx) => work(fromPostgresJs(tx as never, connect), (text) => tx.unsafe(text)))
  },
}

describe.each(Object.entries(transactions))('a client that is made from a transaction of %s', (_, inTransaction) => {
  it('enqueues and delivers in that transaction', async () => {
    await inTransaction(async (client, run) => {
      await enqueueAndWake(client)
      expect(await enqueued(createOutbox({ client }))).toMatchObject([event])
      await deliver({ client, handlers: { orders: () => undefined } }, event)
      await run('insert into orders values (1)')
      expect(await counts()).toEqual({ orders: 0, events: 0 })
    })
    expect(await counts()).toEqual({ orders: 1, events: 1 })
  })

  it('refuses the calls that need their own connection, and leaves the transaction open', async () => {
    await inTransaction(async (client, run) => {
      await run('insert into orders values (1)')
      await using outbox = createOutbox({ client })
      const handlers = { orders: () => undefined }
      await using consumer = createConsumer({ name: 'billing', client, receiver: handReceiver(), handlers })
      const calls = [
        () => outbox.migrate(),
        () => outbox.relay({ publisher }).start(),
        () => outbox.relay({ publisher }).drain(),
        () => outbox.operator({ actor: 'test' }).counts(),
        () => outbox.operator({ actor: 'test' }).pause({ topic: 'orders' }, { reason: 'test' }),
        () => consumer.migrate(),
        () => consumer.start(),
        () => findOutboxes({ client, schemas: ['outbox*'] }),
      ]
      for (const call of calls) await expect(call()).rejects.toMatchObject({ ...refusal, code: 'OPTIONS_INVALID' })
    })
    expect(await counts()).toEqual({ orders: 1, events: 0 })
  })
})

it('outbox.transaction refuses a transaction of Kysely, and leaves it open', async () => {
  const db = new Kysely({ dialect: new PostgresDialect({ pool: openPool() }) })
  await db.transaction().execute(async (trx) => {
    await kyselySql`insert into orders values (1)`.execute(trx)
    await expect(enqueueAndWake(fromKysely(trx))).rejects.toMatchObject(refusal)
  })
  expect(await counts()).toEqual({ orders: 1, events: 0 })
})

it('fromSequelize refuses a transaction', async () => {
  const sequelize = new Sequelize(url, { logging: false })
  onTestFinished(() => sequelize.close())
  const transaction = await sequelize.transaction()
  onTestFinished(() => transaction.rollback())
  expect(() => fromSequelize(transaction as never)).toThrow('was given a transaction')
})
