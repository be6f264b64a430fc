import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import postgres from 'postgres'
import { describe, expect, it, onTestFinished } from 'vitest'
import { history } from '../../../src/entries/internal-tools.ts'
import { overview } from '../../../src/entries/watch.ts'
import { fromPg, fromPostgresJs, type ReceivedMessage } from '../../../src/index.ts'
import {
  type ConsumerFixture,
  consumerFixture,
  consumerSql,
  effect,
  handReceiver,
  message,
  type Options,
  type Replica,
  skippedIn,
} from '../../support/consumer-fixture.ts'

const jane = { actor: 'jane' }
const waiting = { handlers: { placed: effect } }
const ignoring = { handlers: { placed: effect, paid: null } }
const handling = { handlers: { placed: effect, paid: effect } }
const placed = (label: string): ReceivedMessage => message(label, { type: 'placed' })
const paid = (label: string): ReceivedMessage => message(label, { type: 'paid' })
const watched = ({ pool }: ConsumerFixture) => ({ client: fromPg(pool), schema: 'inbox_billing' })

/** Leaves the messages pending in the inbox, as a version does that has no handler for any of them. */
async function leaveWaiting(fixture: ConsumerFixture, messages: readonly ReceivedMessage[]): Promise<void> {
  await using replica = await fixture.started({ handlers: { other: effect } })
  await replica.store(messages)
}

/** An event is skipped by the statement that stores it, or by a statement of its own if it is already in the inbox. */
const ways = {
  async 'when it arrives'(fixture: ConsumerFixture, options: Options, messages: readonly ReceivedMessage[]) {
    const replica = await fixture.started(options)
    await replica.store(messages)
    return replica.drain()
  },
  async 'after it has waited'(fixture: ConsumerFixture, options: Options, messages: readonly ReceivedMessage[]) {
    await leaveWaiting(fixture, messages)
    return (await fixture.started(options)).drain()
  },
}

describe.each(Object.entries(ways))('an event that is ignored %s', (_, receive) => {
  const mixed = () => [paid('a1'), placed('a2'), paid('a3'), paid('a4'), placed('a5')]

  it.each<[string, Options]>([
    ['its type has null', ignoring],
    ['its topic has null', { handlers: { placed: effect, orders: null } }],
    ['otherwise is null', { ...waiting, otherwise: null }],
    ['its type has null, and otherwise is a function', { handlers: { paid: null }, otherwise: effect }],
    ['its type has null, and its topic has a handler', { handlers: { paid: null, orders: effect } }],
  ])('is stored as skipped, and its key continues, if %s', async (_, options) => {
    await using fixture = await consumerFixture()
    expect(await receive(fixture, options, mixed())).toMatchObject({ handled: 2, failedAttempts: 0 })
    expect([await skippedIn(fixture), await fixture.effects()]).toEqual([
      ['a1', 'a3', 'a4'],
      ['a2', 'a5'],
    ])
  })

  it.each<Options>([{ eventsPerTransaction: 10 }, { eventsPerTransaction: 10, keysPerTransaction: 10 }])(
    'never shares the transaction of a handler, with %j',
    async (sharing) => {
      await using fixture = await consumerFixture()
      const keys = Array.from('abcdefgh')
      const ofKeys = (...numbers: number[]) => keys.flatMap((key) => numbers.map((n) => `${key}${String(n)}`))
      const messages = keys.flatMap((key) => [placed, paid, placed, paid, placed].map((of, n) => of(`${key}${n + 1}`)))
      await receive(fixture, { handlers: { paid: null }, otherwise: effect, ...sharing }, messages)
      expect((await skippedIn(fixture)).toSorted()).toEqual(ofKeys(2, 4))
      const effects = await fixture.effects()
      expect(keys.flatMap((key) => effects.filter((label) => label.startsWith(key)))).toEqual(ofKeys(1, 3, 5))
    },
  )

  it('is stored as skipped through postgres.js too', async () => {
    await using fixture = await consumerFixture()
    const sql = postgres(fixture.url)
    onTestFinished(() => sql.end({ timeout: 0 }))
    const library = { client: fromPostgresJs(sql, postgres) as never, db: sql as never }
    const options = { ...library, handlers: { placed: () => undefined }, otherwise: null }
    expect(await receive(fixture, options, [...mixed(), message('b1')])).toMatchObject({ handled: 2 })
    expect(await skippedIn(fixture)).toEqual(['a1', 'a3', 'a4', 'b1'])
  })
})

it.each([{ topic: 'orders' }, { topic: 'orders', key: 'a' }])(
  'an ignored event is not skipped while %j is paused, so a handler that comes during the pause gets it in order',
  async (paused) => {
    await using fixture = await consumerFixture()
    const first = await fixture.started(waiting)
    await first.operator(jane).pause(paused, { reason: 'a deployment' })
    await first.store([paid('a1'), paid('b1')])
    await first.stop()
    const second = await fixture.started(ignoring)
    await second.store([paid('a2'), placed('a3')])
    await second.drain()
    await second.stop()
    const third = await fixture.started(handling)
    await third.operator(jane).resume(paused)
    await third.drain()
    expect((await fixture.effects()).filter((label) => label !== 'b1')).toEqual(['a1', 'a2', 'a3'])
  },
)

describe('a skipped event', () => {
  async function withSkips(fixture: ConsumerFixture, options: Options = { ...waiting, otherwise: null }) {
    const old = await fixture.started({ ...options, leaseMs: 1500 })
    await old.store([paid('a1'), placed('b1'), message('c1', { type: 'viewed' })])
    await old.drain()
    return old
  }

  it('is told from a handled one by why, lists and counts, and causes no notice and no problem', async () => {
    await using fixture = await consumerFixture()
    const operator = (await withSkips(fixture)).operator(jane)
    expect([await operator.why({ id: '1' }), await operator.why({ id: '2' })]).toMatchObject([
      { state: 'skipped', event: { status: 'published', skipped: true, failedAtMs: null } },
      { state: 'published' },
    ])
    const ids = async (filter: object) => (await operator.events(filter)).rows.map(({ id }) => id)
    expect(await ids({ skipped: true })).toEqual(['3', '1'])
    expect(await ids({ skipped: false })).toEqual(['2'])
    expect(await ids({ failedAfter: new Date(0) })).toEqual([])
    const counts = { published: { about: 1 }, failed: { count: 0 } }
    expect(await operator.counts()).toMatchObject({ ...counts, topics: [counts] })
    const { steps } = await history(watched(fixture), { fromMs: 0, toMs: Date.now() + 60_000 })
    expect(steps.reduce((sum, { published }) => sum + published, 0)).toBe(1)
    await expect.poll(async () => (await overview(watched(fixture))).verdict).toMatchObject({ level: 'well' })
    expect(fixture.signals.filter(({ kind }) => kind === 'notice')).toEqual([])
  })

  it.each<[string, Options]>([
    ['null', { handlers: { ...ignoring.handlers, viewed: null } }],
    ['otherwise: null', { ...waiting, otherwise: null }],
  ])('of %s goes to a later handler by a replay, and only once', async (_, options) => {
    await using fixture = await consumerFixture()
    await (await withSkips(fixture, options)).stop()
    const added = await fixture.started(handling)
    await added.store([paid('d1')])
    await added.drain()
    for (const changed of [1, 0]) {
      const report = await added.operator(jane).replay({ skipped: true, type: 'paid' })
      expect([report.changed, report.duplicateRisk]).toEqual([changed, undefined])
      await added.drain()
    }
    expect([await fixture.effects(), await skippedIn(fixture)]).toEqual([['b1', 'd1', 'a1'], ['c1']])
  })

  it('is skipped again by a replay while its type is still ignored', async () => {
    await using fixture = await consumerFixture()
    const replica = await withSkips(fixture)
    expect(await replica.operator(jane).replay({ skipped: true })).toMatchObject({ changed: 2 })
    await replica.drain()
    expect([await fixture.effects(), await skippedIn(fixture)]).toEqual([['b1'], ['a1', 'c1']])
  })

  it('goes to no later handler once it is erased', async () => {
    await using fixture = await consumerFixture()
    await (await withSkips(fixture)).stop()
    const added = await fixture.started(handling)
    const filter = { skipped: true, type: 'paid' }
    expect(await added.operator(jane).erase(filter)).toMatchObject({ changed: 1 })
    expect(await added.operator(jane).replay(filter)).toMatchObject({ changed: 0 })
    expect((await added.operator(jane).why({ id: '1' })).state).toBe('skipped')
  })
})

it('two deployments begin to handle an ignored type, and every event since the end of the first takes effect in order', async () => {
  await using fixture = await consumerFixture()
  const keys = Array.from({ length: 40 }, (_, key) => `${String(key)}-`)
  let round = 0
  /** Each key gets a `paid` with an odd number, and then a `placed` with an even number. */
  async function receiveWith(...replicas: Replica[]): Promise<void> {
    await expect
      .poll(() => replicas.map((each) => each.health().slots))
      .toEqual(replicas.map(() => 256 / replicas.length))
    for (const replica of replicas) {
      round += 1
      await replica.store(keys.flatMap((key) => [paid(`${key}${2 * round - 1}`), placed(`${key}${2 * round}`)]))
    }
    for (const replica of replicas) await replica.drain()
  }
  const start = (options: Options) => fixture.started({ ...options, leaseMs: 3000 })
  const [old, between] = [await start(ignoring), await start(waiting)]
  await receiveWith(old, between)
  await old.stop()
  await receiveWith(between)
  const added = await start(handling)
  await receiveWith(between, added)
  await between.stop()
  await receiveWith(added)

  const [effects, skipped] = [await fixture.effects(), await skippedIn(fixture)]
  for (const key of keys) {
    const numbers = (labels: string[]) =>
      labels.flatMap((label) => (label.startsWith(key) ? Number(label.slice(key.length)) : []))
    // In the first deployment, an event that the new replica has received is skipped only if the old replica owns its key.
    const ignored = numbers(skipped)
    expect([[1], [1, 3]]).toContainEqual(ignored)
    expect(numbers(effects)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12].filter((n) => !ignored.includes(n)))
  }
})

describe('ignoring 3,000 events takes at most 200 transactions', () => {
  const numbers = Array.from({ length: 3000 }, (_, n) => n)
  const ofKeys = (keys: number) => numbers.map((n) => paid(`${String(n % keys)}-${String(n)}`))

  /** Counts all transactions of a database, also those that only read. A backend reports its counts at the latest when it ends. */
  async function transactionsIn(url: string, observer: pg.Pool): Promise<number> {
    const name = [new URL(url).pathname.slice(1)]
    const backends = async () =>
      (await observer.query('select from pg_stat_activity where datname = $1', name)).rowCount
    await expect.poll(backends).toBe(0)
    const text = 'select (xact_commit + xact_rollback)::int count from pg_stat_database where datname = $1'
    return (await observer.query<{ count: number }>(text, name)).rows[0]?.count ?? Number.NaN
  }

  async function expectCheap(work: (fixture: ConsumerFixture) => Promise<unknown>, pending: ReceivedMessage[] = []) {
    const observer = new pg.Pool({ connectionString: await freshDatabase() })
    onTestFinished(() => observer.end())
    const url = await freshDatabase(consumerSql)
    async function inInbox<T>(use: (fixture: ConsumerFixture) => Promise<T>): Promise<T> {
      await using fixture = await consumerFixture(url)
      return await use(fixture)
    }
    if (pending.length > 0) await inInbox((fixture) => leaveWaiting(fixture, pending))
    const before = await transactionsIn(url, observer)
    await inInbox(work)
    const transactions = (await transactionsIn(url, observer)) - before
    expect(await inInbox(skippedIn)).toHaveLength(numbers.length)
    expect(transactions).toBeLessThanOrEqual(200)
  }

  async function storeInBatches(store: Replica['store'], messages: readonly ReceivedMessage[]): Promise<void> {
    for (let from = 0; from < messages.length; from += 100) await store(messages.slice(from, from + 100))
  }

  it('when they arrive in batches of 100', () =>
    expectCheap(async (fixture) => {
      const replica = await fixture.started(ignoring)
      await storeInBatches(replica.store, ofKeys(100))
      await replica.drain()
    }))

  it('when decode ignores them', () =>
    expectCheap(async (fixture) => {
      const messageOf = (raw: unknown) => ({
        topic: 'orders',
        key: null,
        headers: {},
        body: Buffer.from(raw as string),
        position: null,
      })
      const receiver = { ...handReceiver(), messageOf }
      const replica = await fixture.started({ ...waiting, receiver, decode: () => ({ topic: 'ignored', key: null }) })
      const foreign = numbers.map((n) => ({
        raw: `noise${String(n)}`,
        decode: () => expect.fail('It has no event id'),
      }))
      await storeInBatches(receiver.store, foreign)
      await replica.drain()
    }))

  it.each([3000, 100, 1])('when they have waited in the inbox, in %i keys', (keys) =>
    expectCheap(async (fixture) => (await fixture.started(ignoring)).drain(), ofKeys(keys)),
  )
})

it.each<[string, Options, Options]>([
  ['null', { otherwise: null }, handling],
  ['null beside a function', { otherwise: null }, { ...waiting, otherwise: effect }],
  ['a function', { otherwise: () => undefined }, handling],
])(
  'otherwise as %s takes no event that a new replica would handle, even while that replica restarts',
  async (_, more, next) => {
    await using fixture = await consumerFixture()
    const old = await fixture.started({ ...waiting, ...more })
    await (await fixture.started({ ...more, ...next })).stop()
    const labels = Array.from({ length: 26 }, (_, n) => `${String.fromCodePoint(97 + n)}1`)
    await old.store([...labels.map(paid), ...labels.map((label) => placed(`0${label}`))])
    await expect
      .poll(async () => (await fixture.effects()).filter((label) => label.startsWith('0')), { timeout: 15_000 })
      .toHaveLength(26)
    await fixture.started({ ...more, ...next })
    await old.stop()
    await expect
      .poll(async () => (await fixture.effects()).filter((label) => labels.includes(label)), { timeout: 15_000 })
      .toHaveLength(26)
  },
)

it.each<[string, Options]>([
  ['a named handler', waiting],
  ['otherwise', { handlers: { other: effect }, otherwise: effect }],
])('a replica whose db is a copy of the database leaves the events of %s to a healthy replica', async (_, more) => {
  await using copy = await consumerFixture()
  await using fixture = await consumerFixture()
  const misled = await fixture.started({ ...more, leaseMs: 1500, db: copy.pool })
  await fixture.started({ ...more, leaseMs: 1500 })
  await misled.store(Array.from({ length: 26 }, (_, n) => placed(`${String.fromCodePoint(97 + n)}1`)))
  await expect.poll(() => fixture.effects(), { timeout: 15_000 }).toHaveLength(26)
})

it('a replica whose db is a copy of the database also gives up its slots while it keeps skipping ignored events', async () => {
  await using copy = await consumerFixture()
  await using fixture = await consumerFixture()
  await fixture.started({ ...ignoring, leaseMs: 1500, db: copy.pool })
  const healthy = await fixture.started({ handlers: { placed: effect, paid: () => undefined }, leaseMs: 1500 })
  const owners = 'select count(distinct owner)::int n from inbox_billing.slots'
  await expect
    .poll(async () => (await fixture.pool.query<object>(owners)).rows, { timeout: 15_000 })
    .toEqual([{ n: 2 }])
  await healthy.store(Array.from({ length: 26 }, (_, n) => placed(`${String.fromCodePoint(97 + n)}1`)))
  async function effectsUnderTraffic(): Promise<string[]> {
    await healthy.store(Array.from({ length: 4 }, () => message('-', { type: 'paid', key: crypto.randomUUID() })))
    return fixture.effects()
  }
  await expect.poll(effectsUnderTraffic, { timeout: 15_000 }).toHaveLength(26)
})
