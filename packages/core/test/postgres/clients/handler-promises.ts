import { startProxy } from '@inorder/harness'
import { expect, it } from 'vitest'
import { deliver } from '../../../src/entries/testing.ts'
import type { SqlConnector } from '../../../src/index.ts'
import { labelOf } from '../../support/consumer-fixture.ts'
import { gate } from '../../support/gate.ts'
import { consume, event, type Features, type OpenLibrary, openShop, orderIds, type Shop } from './library.ts'

/** What a handler writes commits with its event, or not at all. */
export function handlerPromises(
  open: OpenLibrary,
  { ends, isUnguarded, detour, savepoints, lazyInsert, failsAtCommit, openStream }: Features,
): void {
  it.each(['times out', 'fails', 'fails while it writes'])('writes nothing later if it %s', async (how) => {
    await using shop = await openShop(open, 8)
    const { library } = shop
    const [retried, tried] = [gate(), gate()]
    let calls = 0
    await using consumer = await consume(
      shop,
      ['1', '2', '3', '4'].map((id) => `a${id}`),
      async (received, { tx }) => {
        calls += 1
        if (calls > 1) return library.insertOrder(tx, Number(labelOf(received).slice(1)))
        await library.insertOrder(tx, 98)
        async function write(): Promise<void> {
          if (how !== 'fails while it writes') await retried.opened
          for (let id = 99; id < 200; id++) await library.insertOrder(tx, id)
        }
        const later = write().finally(tried.open)
        return how === 'times out' ? later : Promise.all([later, Promise.reject(new Error('no stock'))])
      },
      { eventsPerTransaction: 2, handlerTimeoutMs: 1000 },
    )
    await expect.poll(() => consumer.counts().handled).toBe(4)
    retried.open()
    await tried.opened
    await consumer.stop()
    expect(await orderIds(shop)).toEqual([1, 2, 3, 4])
  })

  it.each(['repeatable read', 'serializable'] as const)(
    'runs at the level %s, and again after a conflict',
    async (isolationLevel) => {
      await using shop = await openShop(open, 8)
      await shop.admin.query(`create table balances as select 0 cents, '' "level"`)
      let calls = 0
      await using consumer = await consume(
        shop,
        ['a1'],
        async (_, { tx }) => {
          if (++calls === 1) await shop.admin.query('update balances set cents = 10')
          await shop.library.run(
            tx,
            `update balances set cents = cents + 1, level = current_setting('transaction_isolation')`,
          )
        },
        { isolationLevel },
      )
      await expect.poll(() => consumer.counts()).toMatchObject({ handled: 1, failedAttempts: 0 })
      expect([calls, (await shop.admin.query('table balances')).rows]).toEqual([
        2,
        [{ cents: 11, level: isolationLevel }],
      ])
    },
  )

  it('begins transactions on what its client was made from', async () => {
    await using shop = await openShop(open, 8)
    const { library, outbox } = shop
    const handlers = { orders: (_: unknown, { tx }: { tx: unknown }) => library.insertOrder(tx, 2) }
    await outbox.transaction(async (tx) => library.insertOrder(tx, 1))
    await deliver({ client: library.client, handlers }, { topic: 'orders', key: 2, payload: null })
    expect(await orderIds(shop)).toEqual([1, 2])
  })

  it('leaves only its writes outside tx when deliver rolls back', async () => {
    await using shop = await openShop(open, 8)
    const { library, outbox } = shop
    const input = { topic: 'orders', key: 'a', payload: null }
    async function orders(_: unknown, { tx }: { tx: unknown }): Promise<void> {
      await library.insertOrder(tx, 1)
      await outbox.enqueue(tx, input)
      await shop.admin.query('insert into orders values (2)')
    }
    await deliver({ client: library.client, handlers: { orders } }, input, { rollBack: true })
    expect(await orderIds(shop)).toEqual([2])
    expect(await shop.take()).toEqual({ orders: 1, events: 0 })
  })

  it('enqueues nothing later, although its connection is in the next transaction', async () => {
    await using shop = await openShop(open, 8)
    const handles: unknown[] = []
    await using consumer = await consume(shop, ['a1', 'a2', 'a3', 'a4', 'a5', 'a6', 'a7', 'a8'], async (_, { tx }) => {
      for (const old of handles) await shop.outbox.enqueue(old, event).catch(() => undefined)
      await shop.outbox.enqueue(tx, event)
      handles.push(tx)
    })
    await consumer.drain()
    expect(await shop.take()).toMatchObject({ events: 8 })
  })

  if (detour !== undefined)
    it('writes nothing later by a detour', async () => {
      await using shop = await openShop(open, 8)
      let send = (): PromiseLike<unknown> => Promise.resolve()
      await using consumer = await consume(shop, ['a1'], (_, { tx }) => void (send = detour(tx)))
      await consumer.drain()
      await expect(async () => send()).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
      expect(await orderIds(shop)).toEqual([])
    })

  it('has no effect and blocks its key if it ends its transaction', async () => {
    await using shop = await openShop(open, 8)
    const { library } = shop
    const run = (sql: string) => async (tx: unknown) => library.run(tx, sql)
    const ways = Object.entries({
      commit: run('commit'),
      chain: run('commit and chain'),
      comment: run('/* a /* nested */ comment */ end'),
      prepare: run(`prepare transaction 'own'`),
      rollback: run('rollback'),
      last: run('rollback'),
      caught: (tx: unknown) => run('commit')(tx).catch(() => undefined),
      ...(savepoints && {
        savepoint: (tx: unknown) => savepoints(tx, (inner) => run('commit')(inner).then(() => undefined)),
      }),
      ...ends,
    })
    let id = 0
    await using consumer = await consume(
      shop,
      ways.flatMap(([key]) => [`${key}1`, `${key}2`]),
      async ({ key }, { tx }) => {
        await library.insertOrder(tx, ++id)
        await ways.find(([name]) => name === key)?.[1](tx)
        if (isUnguarded !== true && key !== 'last') await library.insertOrder(tx, ++id)
      },
      { maxAttempts: 1 },
    )
    await consumer.drain()
    const { rows } = await shop.admin.query(
      `select key, array_agg(status order by id) statuses, min(last_error) error from inbox_billing.events group by key`,
    )
    const error = expect.stringMatching(
      /handler (cannot run|ran) |Do not release|cannot PREPARE|ROLLBACK TO SAVEPOINT/,
    ) as string
    expect(new Set(rows)).toEqual(new Set(ways.map(([key]) => ({ key, statuses: ['held', 'pending'], error }))))
    expect(await orderIds(shop)).toEqual([])
  })

  if (isUnguarded === true)
    it('is not repeated if it writes after a ROLLBACK', async () => {
      await using shop = await openShop(open, 8)
      let id = 0
      await using consumer = await consume(shop, ['a1'], async (_, { tx }) => {
        await shop.library.run(tx, 'rollback')
        await shop.library.insertOrder(tx, ++id)
      })
      await expect.poll(() => consumer.counts()).toMatchObject({ failed: 1, handled: 0 })
      expect(await orderIds(shop)).toEqual([1])
    })

  if (lazyInsert !== undefined)
    it('runs the queries of an array that it returns', async () => {
      await using shop = await openShop(open, 8)
      await using consumer = await consume(shop, ['a1'], (_, { tx }) => [lazyInsert(tx, 1), lazyInsert(tx, 2)])
      await consumer.drain()
      expect(await orderIds(shop)).toEqual([1, 2])
    })

  it('commits an enqueue that it has not awaited, and fails with a query of the array that it returns', async () => {
    await using shop = await openShop(open, 8)
    const { library, outbox } = shop
    await using consumer = await consume(
      shop,
      ['a1', 'b1'],
      ({ key }, { tx }) =>
        Promise.resolve(key === 'a' ? void outbox.enqueue(tx, event) : [library.run(tx, 'select 1 / 0')]),
      { maxAttempts: 1, onSignal: () => undefined },
    )
    expect(await consumer.drain()).toMatchObject({ handled: 1, failed: 1 })
    expect(await shop.take()).toMatchObject({ events: 1 })
  })

  it('fails with an enqueue that it has not awaited', async () => {
    await using shop = await openShop(open, 8)
    await using consumer = await consume(
      shop,
      ['a1'],
      async (_, { tx }) => {
        void shop.outbox.enqueue(tx, { ...event, topic: '' })
        await shop.library.insertOrder(tx, 1)
      },
      { maxAttempts: 1, onSignal: () => undefined },
    )
    expect(await consumer.drain()).toMatchObject({ handled: 0, failed: 1 })
    expect(await orderIds(shop)).toEqual([])
  })

  if (openStream !== undefined)
    it('spends its attempts and gives its connection back if it leaves a stream open', async () => {
      await using shop = await openShop(open, 8)
      const options = { maxAttempts: 2, handlerTimeoutMs: 1000, concurrency: 1, onSignal: () => undefined }
      await using consumer = await consume(shop, ['a1'], (_, { tx }) => openStream(tx), options)
      await expect.poll(() => consumer.counts()).toMatchObject({ failedAttempts: 2, failed: 1 })
    })

  if (failsAtCommit !== undefined)
    it('spends an attempt if its library refuses to commit', async () => {
      await using shop = await openShop(open, 8)
      const [cause, error] = failsAtCommit
      await using consumer = await consume(shop, ['a1'], (_, { tx }) => cause(tx), { maxAttempts: 2 })
      await expect.poll(() => consumer.counts().failed).toBe(1)
      const { rows } = await shop.admin.query('select status, attempts, last_error from inbox_billing.events')
      expect(rows).toEqual([{ status: 'held', attempts: 2, last_error: expect.stringMatching(error) as string }])
    })

  it('spends no attempt on a conflict or a lost connection', async () => {
    await using shop = await openShop(open, 8)
    const url = new URL(shop.url)
    await using proxy = await startProxy(Number(url.port))
    url.port = String(proxy.port)
    const library = await open(url.href, 1)
    await shop.admin.query(`
      create function fail() returns trigger language plpgsql as $$ begin
        if new.id = 11 then raise serialization_failure; end if;
        if new.id = 12 then perform pg_terminate_backend(pg_backend_pid()); end if;
        if new.id = 13 then perform pg_sleep(600); end if;
        return null;
      end $$;
      create constraint trigger fail after insert on orders initially deferred for each row execute function fail()`)
    const sessions = 'from pg_stat_activity where datname = current_database()'
    const sleeping = `select pid ${sessions} and wait_event = 'PgSleep'`
    async function cutTheSleeper(): Promise<void> {
      await expect.poll(async () => (await shop.admin.query(sleeping)).rowCount).toBe(1)
      proxy.reset()
      await shop.admin.query(`select pg_terminate_backend(pid, 5000) from (${sleeping}) found`)
    }
    const cuts: Promise<void>[] = []
    const faults: ((tx: unknown) => unknown)[] = [
      (tx) => library.run(tx, `do 'begin raise deadlock_detected; end'`),
      (tx) => library.run(tx, 'select pg_terminate_backend(pg_backend_pid())'),
      async (tx) => {
        await shop.admin.query(`select pg_terminate_backend(pid, 5000) ${sessions} and state = 'idle in transaction'`)
        await library.insertOrder(tx, 10)
      },
      (tx) => (cuts.push(cutTheSleeper()), library.run(tx, 'select 1 from pg_sleep(600)')),
      (tx) => library.insertOrder(tx, 11),
      (tx) => library.insertOrder(tx, 12),
      (tx) => (cuts.push(cutTheSleeper()), library.insertOrder(tx, 13)),
    ]
    await using consumer = await consume(
      shop,
      ['a1'],
      (_, { tx }) => (faults.shift() ?? (() => library.insertOrder(tx, 1)))(tx),
      // Another pool, so that only the handlers lose their connections.
      { db: library.db, client: { ...library.client, ...connectorOf(shop) }, maxAttempts: 1, backoffMaxMs: 2 },
    )
    await expect.poll(() => consumer.counts().handled + consumer.counts().failed).toBe(1)
    await Promise.all(cuts)
    const { rows } = await shop.admin.query('select status, last_error from inbox_billing.events')
    expect({ rows, left: faults.length }).toEqual({ rows: [{ status: 'published', last_error: null }], left: 0 })
    expect(await orderIds(shop)).toEqual([1])
    await consumer.stop()
    await library.close()
  })
}

function connectorOf({ library: { client } }: Shop): SqlConnector {
  return { pool: client, maxSessions: 8, connect: () => client.connect() }
}
