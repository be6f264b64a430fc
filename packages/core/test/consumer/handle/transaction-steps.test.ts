import { startProxy } from '@inorder/harness'
import { sql } from 'drizzle-orm'
import { drizzle, NodePgDatabase } from 'drizzle-orm/node-postgres'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { fromDrizzle, fromPg, type OutboxEvent } from '../../../src/index.ts'
import { consumerFixture, labelOf, message, type Options, type Replica } from '../../support/consumer-fixture.ts'

const points = { BEGIN: /^begin$/, 'the claim': /claim_event\(/, COMMIT: /^commit$/ }
type Point = keyof typeof points

/** After a test has set a sequence to 0, its trigger fails once. */
const faultsSql = `create sequence commit_fault minvalue 0 start 2; create sequence claim_fault minvalue 0 start 2;
create function fail_once() returns trigger language plpgsql as $$ begin
  if nextval(tg_argv[0]) = 1 then raise 'failed on purpose'; end if;
  return null;
end $$;
create constraint trigger fault after insert on effects initially deferred for each row execute function fail_once('commit_fault');
create trigger fault after update on inbox_billing.events for each row execute function fail_once('claim_fault');
alter table effects add level text default current_setting('transaction_isolation')`

/** A backlog of 24 events. The handlers have their own pool, whose messages a test can see, hold back and lose. */
async function openBacklog(library: 'pg' | 'Drizzle', keys = ['a', 'b', 'c']) {
  const fixture = await consumerFixture()
  await fixture.pool.query(faultsSql)
  const url = new URL(fixture.url)
  const proxy = await startProxy(Number(url.port))
  url.port = String(proxy.port)
  const pool = new pg.Pool({ connectionString: url.href, application_name: 'handlers' }).on('error', () => undefined)
  const labels = keys.flatMap((key) => Array.from({ length: 24 / keys.length }, (_, n) => `${key}${String(n)}`))
  const sent: string[] = []
  const calls: string[] = []
  let awaited: { point: Point; hold: (send: () => void) => void } | undefined

  pool.on('connect', (client) => {
    const { query } = client as unknown as { query: (...given: unknown[]) => unknown }
    async function watched(given: string | pg.QueryConfig, ...rest: unknown[]): Promise<unknown> {
      const text = typeof given === 'string' ? given : given.text
      sent.push(text)
      if (awaited !== undefined && points[awaited.point].test(text)) {
        const { hold } = awaited
        awaited = undefined
        await new Promise<void>((send) => hold(send))
      }
      return query.call(client, given, ...rest)
    }
    Object.assign(client, { query: watched })
  })

  async function orders(event: OutboxEvent, { tx }: { tx: unknown }): Promise<unknown> {
    calls.push(labelOf(event))
    const text = `insert into effects (label) values ('${labelOf(event)}')`
    return library === 'pg' ? (tx as pg.Client).query(text) : (tx as NodePgDatabase).execute(sql.raw(text))
  }

  async function start(options: object = {}): Promise<Replica> {
    const own = library === 'pg' ? { db: pool } : { client: fromDrizzle(drizzle(fixture.pool)), db: drizzle(pool) }
    const usual = { handlers: { orders }, concurrency: 1, backoffMinMs: 1, backoffMaxMs: 50 }
    const consumer = await fixture.started({ ...own, ...usual, ...options } as Options)
    await consumer.store(labels.map((label) => message(label)))
    return consumer
  }

  const rowsOf = async (text: string, values?: unknown[]): Promise<object[]> =>
    (await fixture.pool.query<object>(text, values)).rows
  const sessions = (condition: string, values?: unknown[]): Promise<object[]> =>
    rowsOf(`select from pg_stat_activity where datname = current_database() and ${condition}`, values)

  return {
    fixture,
    proxy,
    pool,
    sent,
    calls,
    start,
    rowsOf,
    sessions,
    count: (point: Point) => sent.filter((text) => points[point].test(text)).length,
    /** Resolves when the first message of this kind is about to be sent, and holds that message back until `send`. */
    async startUntil(point: Point, options?: object) {
      const held = new Promise<() => void>((hold) => (awaited = { point, hold }))
      return { consumer: await start(options), send: await held }
    },
    /** Each event has taken effect once, in order and in its own transaction, and the consumer has left nothing open. */
    async expectAllHandled(consumer: Replica, attempts = 0) {
      await expect.poll(() => rowsOf(`select from inbox_billing.events where status <> 'published'`)).toEqual([])
      await consumer.stop()
      const effects = await fixture.effects()
      expect(keys.flatMap((key) => effects.filter((label) => label.startsWith(key)))).toEqual(labels)
      expect(await rowsOf('select distinct xmin::text from effects')).toHaveLength(labels.length)
      expect(await rowsOf('select sum(attempts)::int attempts from inbox_billing.events')).toEqual([{ attempts }])
      await expect.poll(() => pool.totalCount - pool.idleCount).toBe(0)
      await expect.poll(() => sessions(`state like 'idle in transaction%'`)).toEqual([])
    },
    failures: () => fixture.signals.filter((signal) => signal.kind === 'published' && signal.failure !== undefined),
    async [Symbol.asyncDispose]() {
      await proxy.close()
      await fixture[Symbol.asyncDispose]()
      await pool.end()
    },
  }
}

describe.each(['pg', 'Drizzle'] as const)('a backlog with %s', (library) => {
  it.each([[['a']], [['a', 'b', 'c']]])(
    'of the keys %j sends each BEGIN and COMMIT alone, and has the chosen isolation level',
    async (keys) => {
      await using backlog = await openBacklog(library, keys)
      await backlog.expectAllHandled(await backlog.start({ isolationLevel: 'repeatable read' }))
      expect([backlog.count('BEGIN'), backlog.count('the claim'), backlog.count('COMMIT')]).toEqual([24, 24, 24])
      expect(backlog.sent.filter((text) => text.includes(';'))).toEqual([])
      expect(backlog.calls.slice(0, keys.length).toSorted()).toEqual(keys.map((key) => `${key}0`))
      expect(await backlog.rowsOf('select distinct level from effects')).toEqual([{ level: 'repeatable read' }])
    },
  )

  it('charges a COMMIT that fails to its own event', async () => {
    await using backlog = await openBacklog(library, ['a'])
    const { consumer, send } = await backlog.startUntil('COMMIT')
    const guilty = backlog.calls.at(-1) ?? ''
    await backlog.rowsOf(`select setval('commit_fault', 0)`)
    send()
    await backlog.expectAllHandled(consumer, 1)
    expect(await backlog.fixture.rows()).toMatchObject({ [guilty]: { attempts: 1 } })
    expect(backlog.calls).toHaveLength(25)
  })

  it('spends no attempt and repeats no handler if the claim fails', async () => {
    await using backlog = await openBacklog(library)
    const { consumer, send } = await backlog.startUntil('the claim')
    await backlog.rowsOf(`select setval('claim_fault', 0)`)
    send()
    await backlog.expectAllHandled(consumer)
    expect([backlog.calls.length, consumer.counts().handled, backlog.failures().length]).toEqual([24, 24, 1])
  })

  describe.each(Object.keys(points) as Point[])('handles each event once if at "%s"', (point) => {
    it('the request is lost', async () => {
      await using backlog = await openBacklog(library)
      const { consumer, send } = await backlog.startUntil(point)
      backlog.proxy.reset()
      send()
      await backlog.expectAllHandled(consumer)
    })

    it('the answer is lost', async () => {
      await using backlog = await openBacklog(library)
      const { consumer, send } = await backlog.startUntil(point)
      backlog.proxy.dropReplies = true
      send()
      const hasRun = `application_name = 'handlers' and state <> 'active' and query = $1`
      await expect.poll(() => backlog.sessions(hasRun, [backlog.sent.at(-1)])).toHaveLength(1)
      backlog.proxy.reset()
      backlog.proxy.dropReplies = false
      await backlog.expectAllHandled(consumer)
      expect(backlog.calls).toHaveLength(24)
    })
  })
})

describe('a COMMIT that does not end', () => {
  it('does not hold back other keys', async () => {
    await using backlog = await openBacklog('pg', Array.from('abcdefghijklmnopqrstuvwx'))
    const { consumer, send } = await backlog.startUntil('COMMIT', { concurrency: 2, handlerTimeoutMs: 60_000 })
    await backlog.fixture.when(() => consumer.counts().handled === 23)
    send()
    await backlog.expectAllHandled(consumer)
    expect(backlog.calls).toHaveLength(24)
  })

  it('because its connection goes silent, takes effect once', async () => {
    await using backlog = await openBacklog('pg')
    const { consumer, send } = await backlog.startUntil('COMMIT', { handlerTimeoutMs: 2000 })
    backlog.proxy.dropReplies = true
    send()
    await expect.poll(() => backlog.fixture.effects()).toEqual([...backlog.calls])
    backlog.proxy.strand()
    backlog.proxy.dropReplies = false
    await backlog.fixture.when(() => consumer.counts().handled === 23)
    backlog.proxy.reset()
    await backlog.expectAllHandled(consumer)
  })
})

describe('the hooks of an application run for each transaction of a backlog', () => {
  const serializable = { isolationLevel: 'serializable' } as const

  it.each<[string, (pool: pg.Pool, hook: () => void) => unknown]>([
    ['a listener for acquire', (pool, hook) => pool.on('acquire', hook)],
    ['a listener for release', (pool, hook) => pool.on('release', hook)],
    [
      'a wrapper of connect',
      (pool, hook) => {
        const connect = pool.connect.bind(pool)
        Object.assign(pool, { connect: () => (hook(), connect()) })
      },
    ],
    [
      'a wrapper of query that watches for BEGIN',
      (pool, hook) =>
        pool.on('connect', (client) => {
          const query = client.query.bind(client)
          Object.assign(client, { query: (given: pg.QueryConfig) => (given.text === 'begin' && hook(), query(given)) })
        }),
    ],
  ])('%s', async (_, install) => {
    await using backlog = await openBacklog('pg')
    let calls = 0
    install(backlog.pool, () => (calls += 1))
    await backlog.expectAllHandled(await backlog.start())
    expect(calls).toBe(24)
  })

  it('a client with its own transaction method', async () => {
    await using backlog = await openBacklog('pg')
    const usual = fromPg(backlog.fixture.pool)
    let calls = 0
    const client: typeof usual = { ...usual, transaction: (db, work) => ((calls += 1), usual.transaction(db, work)) }
    await backlog.expectAllHandled(await backlog.start({ client }))
    expect(calls).toBe(24)
  })

  class WithSettings extends NodePgDatabase {
    override transaction<T>(work: (tx: never) => Promise<T>): Promise<T> {
      return super.transaction(work as () => Promise<T>, serializable)
    }
  }

  class WithFirstStatement extends NodePgDatabase {
    override transaction<T>(work: (tx: never) => Promise<T>): Promise<T> {
      return super.transaction((tx) => tx.setTransaction(serializable).then(() => work(tx as never)))
    }
  }

  it.each<[string, (db: NodePgDatabase) => unknown]>([
    ['a subclass of Drizzle with settings', (db) => void Object.setPrototypeOf(db, WithSettings.prototype)],
    [
      'a subclass of Drizzle with a first statement',
      (db) => void Object.setPrototypeOf(db, WithFirstStatement.prototype),
    ],
    [
      "a wrapper of Drizzle's transaction method",
      (db) => {
        const transaction = db.transaction.bind(db)
        db.transaction = (work) => transaction(work, serializable)
      },
    ],
  ])('%s', async (_, install) => {
    await using backlog = await openBacklog('Drizzle')
    const db = drizzle(backlog.pool)
    install(db)
    await backlog.expectAllHandled(await backlog.start({ db }))
    expect(await backlog.rowsOf('select distinct level from effects')).toEqual([{ level: 'serializable' }])
    expect(backlog.failures()).toEqual([])
  })
})
