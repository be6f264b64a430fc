import { once } from 'node:events'
import { freshDatabase, startProxy } from '@inorder/harness'
import { Kysely, PostgresDialect } from 'kysely'
import pg from 'pg'
import { DataSource } from 'typeorm'
import { describe, expect, it } from 'vitest'
import { type ConsumerHandler, permanent, retryIn, transient } from '../../../src/entries/consumer.ts'
import { fromPg } from '../../../src/index.ts'
import { consumerFixture, effect, labelOf, message, thenForA1, type Tx } from '../../support/consumer-fixture.ts'

const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)
const nothing = undefined as unknown as Error
const never = new Promise<never>(() => undefined)

async function ownTransaction(tx: Tx, statement: string): Promise<void> {
  try {
    for (const text of ['begin', statement, 'commit']) await tx.query(text)
  } catch (error) {
    await tx.query('rollback')
    throw error
  }
}

describe('three replicas of a consumer', () => {
  it.each([1, 10])(
    'apply each event once and in order, with overlapping batches, failures and %i a transaction',
    async (eventsPerTransaction) => {
      await using fixture = await consumerFixture()
      const failed = new Set<string>()
      const orders: ConsumerHandler<Tx> = async (event, context) => {
        await effect(event, context)
        if (labelOf(event).endsWith('7') && failed.size < failed.add(event.eventId).size) throw retryIn(0)
      }
      const replicas = await Promise.all(
        range(3).map(() => fixture.started({ handlers: { orders }, eventsPerTransaction })),
      )
      const keys = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h']
      const byKey = keys.map((key) => range(30).map((n) => message(`${key}${String(n)}`)))
      await Promise.all(
        replicas.map(async ({ store }, index) => {
          const order = index === 1 ? byKey.toReversed() : byKey
          for (let from = 0; from < 30; from += 5)
            await store(order.flatMap((all) => all.slice(from, from + 8 + index)))
        }),
      )
      await fixture.when(() => replicas.reduce((sum, each) => sum + each.counts().handled, 0) === 240)
      const effects = await fixture.effects()
      expect(keys.map((key) => effects.filter((label) => label.startsWith(key)))).toEqual(
        byKey.map((all) => all.map(labelOf)),
      )
      expect(fixture.signals.filter((signal) => signal.kind === 'receiver' && signal.cause !== undefined)).toEqual([])
    },
  )
})

describe('a handler that fails', () => {
  // Neither connects.
  const kysely = new Kysely<{ effects: object }>({ dialect: new PostgresDialect({ pool: new pg.Pool() }) })
  const typeOrm = new DataSource({ type: 'postgres' })

  it.each<[string, ConsumerHandler<Tx>, RegExp]>([
    ['throws', () => Promise.reject(new Error('no stock')), /no stock/],
    ['throws nothing', () => Promise.reject(nothing), /threw nothing/],
    ['returns an error', () => new Error('no stock'), /no stock/],
    ['returns an unexecuted builder of Kysely', () => kysely.deleteFrom('effects'), /Call its execute/],
    ['returns an unexecuted builder of TypeORM', () => typeOrm.createQueryBuilder().delete(), /Call its execute/],
    ['returns permanent', () => permanent('no such customer'), /no such customer/],
    ['runs a statement that fails', (_, { tx }) => tx.query('select 1 / 0'), /division by zero/],
    ['swallows the error of a statement', (_, { tx }) => tx.query('select 1 / 0').catch(() => 0), /statement/],
    ['rolls back and begins again', (_, { tx }) => tx.query('rollback; begin'), /ran ROLLBACK/],
    ['ends before its rollback is answered', (_, { tx }) => void tx.query('rollback'), /ran ROLLBACK/],
    [
      'writes after a rollback',
      (event, all) => all.tx.query('-- undo\nrollback').then(() => effect(event, all)),
      /ran ROLLBACK/,
    ],
    ['commits', (_, { tx }) => tx.query({ text: '/* done */ COMMIT' }), /cannot run COMMIT/],
    ['commits in a script', (_, { tx }) => tx.query(`begin; select '--'; commit;`), /cannot run COMMIT/],
    ['releases its client', (_, { tx }) => (tx as pg.PoolClient).release(), /Do not release/],
    ['ends its client', (_, { tx }) => (tx as unknown as pg.Client).end(), /Do not release/],
    ['has its own transaction', (_, { tx }) => ownTransaction(tx, 'select 1'), /cannot run COMMIT/],
    ['fails in its own transaction', (_, { tx }) => ownTransaction(tx, 'select 1 / 0'), /division by zero/],
    [
      'cannot reach another service',
      () => Promise.reject(Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })),
      /ECONNREFUSED/,
    ],
    [
      'cannot reach another database',
      () => Promise.reject(Object.assign(new Error('gone'), { code: '57P03' })),
      /gone/,
    ],
    ['gives a statement too few values', (_, { tx }) => tx.query('select $1::int, $2::int', [1]), /bind message/],
    [
      'breaks a deferred constraint',
      (_, { tx }) =>
        tx.query('create table late (n int unique deferrable initially deferred); insert into late values (1), (1)'),
      /duplicate key/,
    ],
    [
      'makes its COMMIT too slow',
      (_, { tx }) =>
        tx.query(`create table slow (n int);
create function slow() returns trigger language plpgsql as 'begin perform pg_sleep(5); raise no_data_found; end';
create constraint trigger slow after insert on slow initially deferred for each row execute function slow();
insert into slow values (1)`),
      /COMMIT did not end within 2000 ms/,
    ],
    ['waits for its signal', (_, { signal }) => once(signal, 'abort'), /within 2000 ms/],
    ['never ends', () => never, /within 2000 ms/],
    ['hangs after a failed statement', (_, { tx }) => tx.query('select 1 / 0').catch(() => never), /within 2000 ms/],
    ['runs an endless statement', (_, { tx }) => tx.query('select pg_sleep(600)'), /within 2000 ms/],
  ])('leaves no effect and blocks only its key, if it %s', async (_, fail, error) => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started({
      handlers: { orders: thenForA1(fail) },
      maxAttempts: 1,
      // On a busy machine a good handler can miss a short timeout, so only the rows about the timeout get one.
      handlerTimeoutMs: error.source.includes('within') ? 2000 : 20_000,
    })
    await consumer.store(['a1', 'a2', 'b1', 'b2'].map((label) => message(label)))
    await fixture.when(() => consumer.counts().failed === 1 && consumer.counts().handled === 2)
    expect(await fixture.effects()).toEqual(['b1', 'b2'])
    expect(await fixture.rows()).toMatchObject({
      a1: { status: 'held', attempts: 1, error: expect.stringMatching(error) as string },
      a2: { status: 'pending', attempts: 0 },
    })
    await consumer.stop()
    await expect.poll(() => fixture.pool.totalCount - fixture.pool.idleCount).toBe(0)
  })

  it.each<[string, ConsumerHandler<Tx>]>([
    ['throws transient', () => Promise.reject(transient('the tax service is down'))],
    ['throws transient at its timeout', (_, { signal }) => once(signal, 'abort').then(() => transient('too slow'))],
    ['has a conflict', (_, { tx }) => tx.query(`do 'begin raise serialization_failure; end'`)],
    ['needs another node that is down', (_, { tx }) => tx.query(`do 'begin raise connection_failure; end'`)],
    ['needs another node that is starting', (_, { tx }) => tx.query(`do 'begin raise cannot_connect_now; end'`)],
    ['loses a node in a savepoint', (_, { tx }) => ownTransaction(tx, `do 'begin raise connection_failure; end'`)],
    ['loses its connection', (_, { tx }) => tx.query('select pg_terminate_backend(pg_backend_pid())')],
  ])('spends no attempt if it %s', async (how, fail) => {
    await using fixture = await consumerFixture()
    let calls = 0
    const consumer = await fixture.started({
      handlers: { orders: thenForA1((...given) => (++calls <= 2 ? fail(...given) : undefined)) },
      maxAttempts: 1,
      backoffMinMs: 1,
      handlerTimeoutMs: how.includes('timeout') ? 2000 : 20_000,
    })
    await consumer.store([message('a1'), message('a2')])
    await fixture.when(() => consumer.counts().handled + consumer.counts().failed * 2 === 2)
    expect(await fixture.effects()).toEqual(['a1', 'a2'])
  })

  it('spends no attempt on a timeout after a long wait for its connection', async () => {
    await using fixture = await consumerFixture()
    const db = new pg.Pool({ connectionString: fixture.url, max: 1 })
    const taken = await db.connect()
    let calls = 0
    const consumer = await fixture.started({
      db,
      handlers: { orders: thenForA1((_, { signal }) => (++calls === 1 ? once(signal, 'abort') : undefined)) },
      handlerTimeoutMs: 2000,
      maxAttempts: 1,
      backoffMinMs: 1,
    })
    await consumer.store([message('a1')])
    await expect.poll(() => db.waitingCount).toBe(1)
    await taken.query('select pg_sleep(0.6)')
    taken.release()
    await fixture.when(() => consumer.counts().handled + consumer.counts().failed === 1)
    expect(await fixture.effects()).toEqual(['a1'])
    await db.end()
  })

  it('spends no attempt on a timeout while the database is silent', async () => {
    await using fixture = await consumerFixture()
    const url = new URL(fixture.url)
    await using proxy = await startProxy(Number(url.port))
    url.port = String(proxy.port)
    const pool = new pg.Pool({ connectionString: url.href })
    let calls = 0
    const consumer = await fixture.started({
      client: fromPg(pool),
      db: pool,
      handlers: { orders: (event, context) => (++calls === 1 && proxy.freeze(), effect(event, context)) },
      handlerTimeoutMs: 2000,
      maxAttempts: 1,
      backoffMinMs: 1,
    })
    await consumer.store([message('a1')])
    await fixture.when(() => fixture.signals.some(({ kind }) => kind === 'published'))
    proxy.thaw()
    await fixture.when(() => consumer.counts().handled + consumer.counts().failed === 1)
    expect(await fixture.effects()).toEqual(['a1'])
    await consumer.stop()
    await pool.end()
  })

  it('may roll back to a savepoint, and use words that only look like the end of its transaction', async () => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started({
      handlers: {
        orders: thenForA1(async (event, context) => {
          await context.tx.query('savepoint again')
          await effect(event, context)
          await context.tx.query(`ROLLBACK WORK /* back */ TO again; select case when true then 'a; commit'
end, E'\\'; abort' as "; end"; do $a$ begin null; end $a$;
create function one() returns int begin atomic select 1; end -- ; commit`)
        }),
      },
    })
    await consumer.store([message('a1')])
    expect(await consumer.drain()).toMatchObject({ handled: 1 })
    expect(await fixture.effects()).toEqual(['a1'])
  })

  it('runs again after a requeue, and its key follows in order', async () => {
    await using fixture = await consumerFixture()
    let isFixed = false
    const consumer = await fixture.started({
      handlers: { orders: thenForA1(() => (isFixed ? undefined : permanent('a bug'))) },
    })
    const first = message('a1')
    await consumer.store([first, message('a2')])
    await fixture.when(() => consumer.counts().failed === 1)
    isFixed = true
    await consumer.operator({ actor: 'jane' }).requeue({ eventIds: [first.eventId] })
    await fixture.when(() => consumer.counts().handled === 2)
    expect(await fixture.effects()).toEqual(['a1', 'a2'])
  })

  it('does not block its key with onExhausted skip', async () => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started({
      handlers: { orders: thenForA1(() => permanent('a bug')) },
      onExhausted: 'skip',
    })
    await consumer.store([message('a1'), message('a2')])
    await fixture.when(() => consumer.counts().handled === 1)
    expect(await fixture.rows()).toMatchObject({ a1: { status: 'failed' }, a2: { status: 'published' } })
  })
})

describe('events that share a transaction', () => {
  const labels = range(12).map((n) => `a${String(n)}`)

  it('are as many as eventsPerTransaction', async () => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started({ eventsPerTransaction: 5 })
    await consumer.store(labels.map((label) => message(label)))
    await consumer.drain()
    const { rows } = await fixture.pool.query(
      'select count(*)::int n from effects group by xmin::text order by min(position)',
    )
    expect(rows).toEqual([{ n: 5 }, { n: 5 }, { n: 2 }])
  })

  it.each<[string, () => unknown]>([
    ['fails', () => permanent('a bug')],
    ['hangs', () => never],
  ])('take effect up to one that %s, and only that one spends an attempt', async (how, fail) => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started({
      handlers: { orders: (event, context) => (labelOf(event) === 'a4' ? fail() : effect(event, context)) },
      eventsPerTransaction: 5,
      maxAttempts: 1,
      handlerTimeoutMs: how === 'hangs' ? 2000 : 20_000,
    })
    await consumer.store(labels.map((label) => message(label)))
    await fixture.when(() => consumer.counts().failed === 1)
    expect(await fixture.effects()).toEqual(['a1', 'a2', 'a3'])
    expect(await fixture.rows()).toMatchObject({ a4: { status: 'held' }, a5: { status: 'pending', attempts: 0 } })
  })
})

describe('keys that share a transaction', () => {
  const firsts = ['a1', 'b1', 'c1', 'd1', 'e1', 'f1']

  it.each([
    ['are at most keysPerTransaction', { concurrency: 2, keysPerTransaction: 3 }, [3, 3]],
    ['are spread over the idle connections', { concurrency: 3, keysPerTransaction: 100 }, [2, 2, 2]],
    ['are none while each has a connection', { concurrency: 6, keysPerTransaction: 100 }, [1, 1, 1, 1, 1, 1]],
  ])('%s', async (_, options, sizes) => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started(options)
    await consumer.store(firsts.map((label) => message(label)))
    await consumer.drain()
    const { rows } = await fixture.pool.query<{ n: number }>('select count(*)::int n from effects group by xmin::text')
    expect(rows.map(({ n }) => n)).toEqual(sizes)
  })

  it.each<[string, () => unknown]>([
    ['fails', () => permanent('a bug')],
    ['hangs', () => never],
  ])('take effect once next to one that %s, and only that one spends an attempt', async (how, fail) => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started({
      handlers: { orders: (event, context) => (labelOf(event) === 'c1' ? fail() : effect(event, context)) },
      concurrency: 1,
      keysPerTransaction: 10,
      maxAttempts: 1,
      backoffMinMs: 1,
      handlerTimeoutMs: how === 'hangs' ? 2000 : 20_000,
    })
    await consumer.store([...firsts, 'c2'].map((label) => message(label)))
    await fixture.when(() => consumer.counts().failed === 1 && consumer.counts().handled === 5)
    expect((await fixture.effects()).toSorted()).toEqual(firsts.filter((label) => label !== 'c1'))
    expect(await fixture.rows()).toMatchObject({ c1: { status: 'held' }, c2: { status: 'pending', attempts: 0 } })
    expect(consumer.counts().failedAttempts).toBe(1)
  })

  it('get the whole timeout alone after they were too slow together', async () => {
    await using fixture = await consumerFixture()
    let calls = 0
    const consumer = await fixture.started({
      handlers: {
        async orders(event, context) {
          calls += 1
          // Two of these do not fit into the timeout.
          await context.tx.query('select pg_sleep(1.05)')
          return effect(event, context)
        },
      },
      concurrency: 1,
      keysPerTransaction: 10,
      handlerTimeoutMs: 2000,
    })
    await consumer.store(['a1', 'b1', 'c1'].map((label) => message(label)))
    await fixture.when(() => consumer.counts().handled === 3)
    expect([calls, consumer.counts().failedAttempts]).toEqual([2 + 3, 0])
  })
})

describe('the claim of an event', () => {
  it('fails while another replica has locked it, and the next event of its key waits', async () => {
    await using fixture = await consumerFixture()
    const other = await fixture.pool.connect()
    const lock = (): unknown => other.query('begin; select from inbox_billing.events where id = 2 for update')
    const consumer = await fixture.started({ handlers: { orders: thenForA1(lock) }, backoffMinMs: 1 })
    await consumer.store([message('a1'), message('a2'), message('a3')])
    await fixture.when(() =>
      fixture.signals.some((signal) => signal.kind === 'published' && signal.failure?.kind === 'transient'),
    )
    other.release(true)
    await fixture.when(() => consumer.counts().handled === 3)
    expect(await fixture.effects()).toEqual(['a1', 'a2', 'a3'])
    expect(consumer.counts().failedAttempts).toBe(0)
  })

  it.each([1, 2])(
    'runs no handler for an event that another replica has handled since it was read, with %i a transaction',
    async (eventsPerTransaction) => {
      await using fixture = await consumerFixture()
      const sql = `update inbox_billing.events set status = 'published', published_at = now() where id = 3`
      const consumer = await fixture.started({
        handlers: { orders: thenForA1(() => fixture.pool.query(sql)) },
        backoffMinMs: 1,
        eventsPerTransaction,
      })
      await consumer.store(['a1', 'a2', 'a3', 'a4'].map((label) => message(label)))
      await expect.poll(() => fixture.effects()).toContain('a4')
      expect(await fixture.effects()).toEqual(['a1', 'a2', 'a4'])
    },
  )

  it('lets no statement of a handler take effect after its timeout', async () => {
    await using fixture = await consumerFixture()
    let kept: Tx | undefined
    const consumer = await fixture.started({
      handlers: { orders: (_, { tx }) => ((kept = tx), never) },
      handlerTimeoutMs: 1000,
      maxAttempts: 1,
    })
    await consumer.store([message('a1')])
    await fixture.when(() => consumer.counts().failed === 1)
    await kept?.query(`insert into effects (label) values ('late')`).catch(() => undefined)
    expect([kept === undefined, await fixture.effects()]).toEqual([false, []])
  })

  it('fails with a notice if db reaches another database', async () => {
    await using fixture = await consumerFixture()
    const db = new pg.Pool({ connectionString: await freshDatabase() })
    const consumer = await fixture.started({ db })
    await consumer.store([message('a1')])
    await fixture.when(() => fixture.signals.some((each) => each.kind === 'notice' && each.fix.includes('`db`')))
    await consumer.stop()
    expect(await fixture.rows()).toMatchObject({ a1: { status: 'pending', attempts: 0 } })
    await db.end()
  })

  it('gives the server timeouts that end with the transaction', async () => {
    await using fixture = await consumerFixture()
    const sql = `select current_setting('statement_timeout') a, current_setting('idle_in_transaction_session_timeout') b`
    let during: unknown
    const consumer = await fixture.started({
      handlers: { orders: async (_, { tx }) => (during = (await tx.query<object>(sql)).rows) },
    })
    await consumer.store([message('a1')])
    await fixture.when(() => consumer.counts().handled === 1)
    expect(during).toEqual([{ a: '6s', b: '6s' }])
    const after = await Promise.all(range(8).map(async () => (await fixture.pool.query<object>(sql)).rows))
    expect(after).toEqual(range(8).map(() => [{ a: '0', b: '0' }]))
  })

  it('is the only statement that stores the outcome, and the relay counts the event', async () => {
    await using fixture = await consumerFixture()
    const client = fromPg(fixture.pool)
    const names: (string | undefined)[] = []
    const consumer = await fixture.started({
      client: {
        ...client,
        async connect() {
          const connection = await client.connect()
          return { ...connection, run: (statement) => (names.push(statement.name), connection.run(statement)) }
        },
      },
    })
    await consumer.store(range(5).map((n) => message(`a${String(n)}`)))
    expect(await consumer.drain()).toMatchObject({ received: 5, handled: 5 })
    expect(fixture.signals.reduce((sum, each) => sum + (each.kind === 'settled' ? each.published : 0), 0)).toBe(5)
    expect(names.filter((name) => name?.startsWith('inorder_'))).not.toEqual([])
    expect(names.filter((name) => /settle|acknowledge/.test(name ?? ''))).toEqual([])
  })
})
