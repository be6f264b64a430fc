import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { pipeline } from 'node:stream/promises'
import { promisify } from 'node:util'
import { drizzle } from 'drizzle-orm/node-postgres'
import pg from 'pg'
import copy from 'pg-copy-streams'
import Cursor from 'pg-cursor'
import QueryStream from 'pg-query-stream'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { behindHandle } from '../../../src/postgres/connection/handle.ts'
import { freshOutbox } from '../../support/fresh-outbox.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'
import { clientPromises } from './client-promises.ts'
import { cursorPromises } from './cursor-promises.ts'
import { handlerPromises } from './handler-promises.ts'
import { consume, event, type Library, openShop } from './library.ts'
import { inside, open, savepoints } from './pg-library.ts'

clientPromises(
  'pg',
  {
    sessions: 'own',
    sharesHandle: true,
    savepoints,
  },
  open,
)

for (const guard of ['revocable', 'the server'])
  describe(`a client of your own, guarded by ${guard}: the handler of a consumer`, () => {
    async function openOwn(url: string, max: number): Promise<Library> {
      const library = await open(url, max)
      const { client: base } = library
      const client: Library['client'] = {
        name: 'own',
        db: base.db,
        connect: () => base.connect(),
        session: (tx) => base.session(tx),
        // Without `revocable`, only its own handle can refuse the late statements of a handler that has failed.
        transaction: (db, work) => base.transaction(db, (tx) => work(guard === 'revocable' ? behindHandle(tx) : tx)),
        ...(guard === 'revocable' && { revocable: (tx, isOver) => base.revocable?.(tx, isOver) }),
      }
      return { ...library, client }
    }
    handlerPromises(openOwn, { sessions: 'own', ...(guard === 'the server' && { isUnguarded: true }) })
  })

describe('pg: the handle of a transaction', () => {
  const series = 'select generate_series(1, 1000) n'
  const ways: [string, (tx: pg.PoolClient) => Promise<unknown>, unknown][] = [
    ['a callback', (tx) => promisify(tx.query.bind(tx) as Query)('select 1 n'), { rows: [{ n: 1 }] }],
    ['a cursor', (tx) => tx.query(new Cursor('select 1 n')).read(2), [{ n: 1 }]],
    ['a stream', (tx) => tx.query(new QueryStream('select 1 n')).toArray(), [{ n: 1 }]],
    ['COPY TO', (tx) => text(tx.query(copy.to('copy (select 1) to stdout'))), '1\n'],
    [
      'COPY FROM',
      (tx) => pipeline(Readable.from(['1\n']), tx.query(copy.from('copy orders from stdin'))).then(() => 'copied'),
      'copied',
    ],
  ]
  type Query = (sql: string, callback: (error: Error | null, result: unknown) => void) => void

  it.each(ways)('runs %s of a writer or a handler until its end, and then fails it', async (_, use, result) => {
    await using shop = await openShop(open, 8)
    const used: { tx: unknown; result: unknown }[] = []
    const work = async (tx: unknown) => void used.push({ tx, result: await use(inside(tx)) })
    await shop.outbox.transaction(shop.library.db, work)
    await shop.take()
    await using consumer = await consume(shop, ['a1'], (_, { tx }) => work(tx))
    await consumer.drain()
    expect(used.map((each) => each.result)).toMatchObject([result, result])
    for (const { tx } of used) await expect(use(inside(tx))).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
  })

  const leftOpen: [string, (tx: pg.PoolClient) => unknown][] = [
    ['a cursor', (tx) => tx.query(new Cursor(series)).read(1)],
    ['two cursors', (tx) => [1, 2].map(() => tx.query(new Cursor(series)))[0]?.read(1)],
    ['a stream', (tx) => tx.query(new QueryStream(series))[Symbol.asyncIterator]().next()],
    ['COPY TO', (tx) => tx.query(copy.to('copy (select generate_series(1, 200000)) to stdout'))],
    ['COPY FROM', (tx) => tx.query(copy.from('copy orders from stdin')).write('1\n')],
  ]

  describe.concurrent.each(leftOpen)('a writer that leaves %s open', (_, begin) => {
    cursorPromises(open, (tx) => begin(inside(tx)))
  })

  it.concurrent('commits after a slow stream that the writer reads without awaiting it', async ({ expect }) => {
    await using shop = await openShop(open)
    let rows: Promise<unknown[]> | undefined
    await shop.outbox.transaction(shop.library.db, async (tx) => {
      await shop.outbox.enqueue(tx, event)
      rows = inside(tx)
        .query(new QueryStream(`${series} from pg_sleep(4)`))
        .toArray()
    })
    expect(await rows).toHaveLength(1000)
    expect(await shop.take()).toMatchObject({ events: 1 })
  })

  it.concurrent('closes the cursor that a handler has left open at handlerTimeoutMs, and commits', async ({
    expect,
  }) => {
    await using shop = await openShop(open, 8)
    await using consumer = await consume(shop, ['a1'], (_, { tx }) => inside(tx).query(new Cursor(series)).read(1), {
      maxAttempts: 1,
    })
    expect(await consumer.drain()).toMatchObject({ handled: 1, failed: 0 })
  })

  it.each(leftOpen)('gives its connection back if a handler fails and leaves %s open', async (_, begin) => {
    await using shop = await openShop(open, 8)
    async function work(tx: unknown): Promise<void> {
      await begin(inside(tx))
      throw new Error('no stock')
    }
    await using consumer = await consume(shop, ['a1'], (_, { tx }) => work(tx), { maxAttempts: 1 })
    await expect.poll(() => consumer.counts().failed).toBe(1)
    const { rows } = await shop.admin.query('select last_error from inbox_billing.events')
    expect(rows).toEqual([{ last_error: expect.stringContaining('no stock') as string }])
  })

  it('has the class, the events and the methods of its client, and serves another library', async () => {
    class Tenant extends pg.Client {
      readonly #name = 'acme'
      tenant(): string {
        return this.#name
      }
    }
    const pool = new pg.Pool({ connectionString: await freshOutbox(), Client: Tenant, max: 1 })
    onTestFinished(() => pool.end())
    const seen: unknown[] = []
    await fromPg(pool).transaction(pool, async (tx) => {
      expect(tx instanceof Tenant && tx.tenant()).toBe('acme')
      expect(tx.once('notice', ({ message }) => seen.push(message))).toBe(tx)
      const query = tx.query.bind(tx) as (...given: unknown[]) => unknown
      Object.assign(tx, { query: (...given: unknown[]) => (seen.push('query'), query(...given)) })
      await drizzle(inside(tx)).execute(`do 'begin raise notice ''hello''; end'`)
    })
    expect(seen).toEqual(['query', 'hello'])
    expect((await pool.query('select 1')).rowCount).toBe(1)
  })

  it('shares its enqueues that are not awaited with the client that the writer passed', async () => {
    await using shop = await openShop(open)
    const client = await shop.admin.connect()
    const ended = shop.outbox.transaction(client, () =>
      Promise.resolve(void shop.outbox.enqueue(client, { ...event, topic: '' })),
    )
    await expect(ended.finally(() => client.release())).rejects.toMatchObject({ code: 'EVENT_INVALID' })
  })

  it('costs an attempt if a statement of a handler exceeds the query_timeout of its pool', async () => {
    await using shop = await openShop(open, 8)
    const db = new pg.Pool({ connectionString: shop.url, query_timeout: 500 })
    const slow = (_: unknown, { tx }: { tx: unknown }) => inside(tx).query('select pg_sleep(2)')
    await using consumer = await consume(shop, ['a1'], slow, { db, maxAttempts: 1 })
    await expect.poll(() => consumer.counts().failed).toBe(1)
    await db.end()
  })
})

describe('a client of the pool', () => {
  it('stays in it after a rollback, also with a version of pg that reports no transaction status', async () => {
    const pool = new pg.Pool({ connectionString: await freshOutbox() })
    onTestFinished(() => pool.end())
    pool.on('connect', (client) => Object.assign(client, { getTransactionStatus: undefined }))
    await expect(fromPg(pool).transaction(pool, () => Promise.reject(new Error('no stock')))).rejects.toThrow(
      'no stock',
    )
    expect(pool.idleCount).toBe(1)
  })

  it.each([2, 10])('returns to a busy pool of %i after a wake-up', async (max) => {
    const pool = new pg.Pool({ connectionString: await freshOutbox(), max })
    onTestFinished(() => pool.end())
    const busy = await pool.connect()
    const outbox = createOutbox({ client: fromPg(pool) })
    outbox.wake()
    await outbox.close()
    const { idleCount } = pool
    busy.release()
    expect(idleCount).toBe(1)
  })

  it.each<[string, (connect: (...given: unknown[]) => unknown) => unknown]>([
    [
      'is async, and passes a callback on',
      (connect) =>
        async (...given: unknown[]) =>
          connect(...given),
    ],
    ['knows only promises', (connect) => () => connect()],
  ])('comes through a wrapper of connect that %s', async (_, wrap) => {
    const pool = new pg.Pool({ connectionString: await freshOutbox(), max: 1 })
    onTestFinished(() => pool.end())
    Object.assign(pool, { connect: wrap(pool.connect.bind(pool) as () => unknown) })
    await using outbox = createOutbox({ client: fromPg(pool) })
    expect(await outbox.transaction((tx) => outbox.enqueue(tx, event))).toMatchObject({ duplicate: false })
  })

  it('cannot be released by the work of outbox.transaction', async () => {
    await using fixture = await outboxFixture()
    const { outbox, pool } = fixture
    const ended = outbox.transaction(pool, async (tx) => {
      await outbox.enqueue(tx, event)
      inside(tx).release()
    })
    await expect(ended).rejects.toThrow('Do not release')
    expect(await fixture.states()).toEqual({})
  })

  it('that was released in a transaction is rolled back before a relay uses it', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'one' })
    const leaked = await Promise.all([1, 2, 3, 4, 5, 6].map(() => fixture.pool.connect()))
    await Promise.all(leaked.map((client) => client.query('begin')))
    for (const client of leaked) client.release()
    await using relay = fixture.relay()
    await relay.start()
    await fixture.signal((signal) => signal.kind === 'settled')
    const outside = new pg.Client(fixture.url)
    await outside.connect()
    const { rows } = await outside.query('select status from outbox.events').finally(() => outside.end())
    expect(rows).toEqual([{ status: 'published' }])
  })
})

it('an enqueue that waits behind an open cursor says so, and continues when the cursor is closed', async () => {
  const pool = new pg.Pool({ connectionString: await freshOutbox() })
  const lines: string[] = []
  const log = (line: string): number => lines.push(line)
  const outbox = createOutbox({ client: fromPg(pool), logger: { warn: log, error: log } })
  try {
    await outbox.transaction(async (tx) => {
      const cursor = tx.query(new Cursor('select generate_series(1, 5)'))
      await cursor.read(1)
      const enqueued = outbox.enqueue(tx, { topic: 'orders', key: 'a', payload: 1 })
      await expect.poll(() => lines).toEqual([expect.stringContaining('open cursor')])
      await cursor.close()
      expect(await enqueued).toMatchObject({ duplicate: false })
    })
  } finally {
    await outbox.close()
    await pool.end()
  }
})
