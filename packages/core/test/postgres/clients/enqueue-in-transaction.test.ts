import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createOutbox, fromPg, OutboxError, type PgClient } from '../../../src/index.ts'
import { type Application, event, openApplication, withoutStatus } from '../../support/application.ts'

let app: Application
beforeAll(async () => {
  app = await openApplication()
})
afterAll(() => app.close())

describe.each<[string, (client: PgClient) => PgClient]>([
  ['a client that reports its transaction status', (client) => client],
  ['a client that does not report it', withoutStatus],
])('with %s, enqueue', (_, as) => {
  it('is refused outside a transaction and writes nothing', async () => {
    await app.withClient(async (client) => {
      await expect(app.outbox.enqueue(as(client), event)).rejects.toMatchObject({
        code: 'NOT_IN_TRANSACTION',
        message: expect.stringContaining('BEGIN') as string,
      })
      await client.query('begin')
      await client.query('commit')
      await expect(app.outbox.enqueue(as(client), event)).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    })
    expect(await app.count()).toBe(0)
  })

  it('is refused in a transaction that has already failed, with a remedy', async () => {
    await app.withClient(async (client) => {
      await client.query('begin')
      await client.query('select 1 / 0').catch(() => undefined)
      await expect(app.outbox.enqueue(as(client), event)).rejects.toMatchObject({
        code: 'NOT_IN_TRANSACTION',
        message: expect.stringContaining('ROLLBACK') as string,
      })
    })
    expect(await app.count()).toBe(0)
  })

  it('writes in an open transaction and in a savepoint', async () => {
    await app.withClient(async (client) => {
      await client.query('begin')
      await app.outbox.enqueue(as(client), event)
      await client.query('savepoint mine')
      await app.outbox.enqueue(as(client), event)
      const { rows } = await client.query<{ n: number }>('select count(*)::int n from outbox.events')
      expect(rows).toEqual([{ n: 2 }])
    })
    expect(await app.count()).toBe(0)
  })

  it('leaves the transaction usable after an invalid event', async () => {
    await app.withClient(async (client) => {
      await client.query('begin')
      await expect(app.outbox.enqueue(as(client), { ...event, topic: '' })).rejects.toMatchObject({
        code: 'EVENT_INVALID',
      })
      await client.query('select 1')
    })
  })
})

describe('enqueue is refused', () => {
  it('outside a transaction even without events', async () => {
    await app.withClient(async (client) => {
      await expect(app.outbox.enqueue(client, [])).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    })
  })

  it.each<[string, () => unknown]>([
    ['a pool', () => app.pool],
    ['undefined', () => undefined],
    ['null', () => null],
    ['a string', () => 'postgres://localhost'],
    ['a promise of a client', () => Promise.resolve()],
    ['an object without query', () => ({ connect: () => undefined })],
  ])('with %s instead of a client, and opens no connection', async (_, tx) => {
    const { totalCount } = app.pool
    await expect(app.outbox.enqueue(tx() as PgClient, event)).rejects.toSatisfy(
      (error) => error instanceof OutboxError && error.code === 'NOT_A_TRANSACTION',
    )
    expect(app.pool.totalCount).toBe(totalCount)
    expect(await app.count()).toBe(0)
  })

  it('for a client that lost its connection, and its transaction with it', async () => {
    const client = new pg.Client({ connectionString: app.pool.options.connectionString })
    await client.connect()
    await client.query('begin')
    await client.end()
    await expect(app.outbox.enqueue(client, event)).rejects.toThrow()
    expect(await app.count()).toBe(0)
  })

  it.each([
    ['SCHEMA_MISSING', 'nowhere', 'create schema if not exists other'],
    ['SCHEMA_MISSING', 'empty', 'create schema empty'],
    ['SCHEMA_BEHIND', 'old', 'create schema old; create table old.events (id bigint, topic text)'],
  ])('with %s when a migration is missing, with the remedy and the cause', async (code, schema, prepare) => {
    await app.pool.query(prepare)
    const other = createOutbox({ client: fromPg(app.pool), schema })
    await expect(other.transaction(app.pool, (tx) => other.enqueue(tx, event))).rejects.toMatchObject({
      code,
      message: expect.stringMatching(
        `outbox.migrate.*npx @inorder/cli migrate sql --missing --schema ${schema}`,
      ) as string,
      cause: expect.objectContaining({ code: expect.stringMatching(/^(42P01|3F000|42703)$/) as string }) as unknown,
    })
    await other.close()
  })
})

it('names the section of the manual if it gets the transaction of a library that it does not know', async () => {
  // This is a stand-in for a transaction of Slonik, whose method `query` refuses everything but its own tagged templates.
  const foreign = {
    query: () => Promise.reject(new TypeError('Query must be constructed using `sql` tagged template')),
  }
  await expect(app.outbox.enqueue(foreign, event)).rejects.toMatchObject({
    code: 'NOT_IN_TRANSACTION',
    message: expect.stringContaining('follow "Another library"') as string,
  })
})
