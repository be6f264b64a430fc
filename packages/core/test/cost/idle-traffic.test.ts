import { setTimeout as delay } from 'node:timers/promises'
import { available, startPostgres } from '@inorder/harness'
import pg from 'pg'
import postgres from 'postgres'
import { expect, it } from 'vitest'
import { createConsumer } from '../../src/entries/consumer.ts'
import { relayMany } from '../../src/entries/many.ts'
import { createOutbox, fromPg, fromPostgresJs, type RelayOptions } from '../../src/index.ts'
import { startForgetfulPooler } from '../postgres/clients/stack-promises.ts'
import { consumerSql, handReceiver } from '../support/consumer-fixture.ts'
import { outboxSql } from '../support/fresh-outbox.ts'
import { testPublisher } from '../support/test-publisher.ts'
import { type CountedDatabase, countedDatabase } from './counted-database.ts'

type Start = (database: CountedDatabase, options: RelayOptions, open: AsyncDisposableStack) => Promise<unknown>

interface IdleService {
  /** What the database has before the start. */
  readonly sql?: string
  /** The most that the service may receive from the database in 30 days, in GB. */
  readonly gigabytes: number
  readonly needsPooler?: true
  readonly start?: Start
}

const startRelay: Start = ({ pool }, options, open) =>
  open
    .use(createOutbox({ client: fromPg(pool) }))
    .relay(options)
    .start()

const heldKeys = (keys: number): string =>
  `insert into outbox.events (topic, key, status, attempts, failed_at, last_error)
   select 'mails', n, 'held', 10, now(), 'no' from generate_series(1, ${String(keys)}) n`

const services: Readonly<Record<string, IdleService>> = {
  'a relay': { gigabytes: 2.5 },
  'a relay behind PgBouncer': { gigabytes: 2.5, needsPooler: true },
  'a relay on postgres.js': {
    gigabytes: 2.5,
    start({ url }, options, open) {
      const sql = postgres(url, { onnotice: () => undefined })
      open.defer(() => sql.end())
      return open
        .use(createOutbox({ client: fromPostgresJs(sql, postgres) }))
        .relay(options)
        .start()
    },
  },
  'a relay with a paused topic': { gigabytes: 2.5, sql: `insert into outbox.holds (topic) values ('mails')` },
  'a relay with 700 held keys': { gigabytes: 2.5, sql: heldKeys(700) },
  'a relay with a scheduled event and a long history': {
    gigabytes: 2.5,
    sql: `select setval('outbox.events_id_seq', 500000000);
      insert into outbox.events (topic, status, available_at) values ('mails', 'scheduled', now() + interval '30 days')`,
  },
  'a relay whose slots have all had different owners': {
    gigabytes: 2.5,
    sql: `insert into outbox.slots (relay_group, slot, epoch) select 'default', n, 1000 + n from generate_series(0, 255) n`,
  },
  'a pair of relays': {
    gigabytes: 5,
    start: (...given) => Promise.all([startRelay(...given), startRelay(...given)]),
  },
  relayMany: {
    gigabytes: 2.5,
    start: ({ pool }, options, open) =>
      open.use(relayMany({ ...options, outboxes: [{ client: fromPg(pool) }], idleMs: 500 })).start(),
  },
  'a consumer': {
    gigabytes: 3,
    start: ({ pool }, { publisher }, open) =>
      open
        .use(
          createConsumer({
            name: 'billing',
            client: fromPg(pool),
            receiver: handReceiver(),
            handlers: { orders: (event, { signal }) => publisher.publish([event], signal) },
          }),
        )
        .start(),
  },
}

/** The window has two heartbeats. A busy machine only makes the statements rarer, so it cannot fail the test. */
const windowMs = 6700
/** A new relay is not idle at once: its first polls are quick, and its first dozen sweeps each cover other slots. */
const mostWindows = 8
const msOfAMonth = 30 * 86_400_000

// A snapshot lists the running transactions of all databases of the server, so the services get a server without other tests.
it('an idle service receives few bytes from its database, and still finds an event without a notification', async () => {
  const entries = Object.entries(services).filter(([, { needsPooler }]) => !needsPooler || available('pgbouncer'))
  await using server = await startPostgres({ settings: { max_connections: '200' } })
  await using open = new AsyncDisposableStack()
  const running = []
  for (const [name, { sql = '', gigabytes, needsPooler, start = startRelay }] of entries) {
    const url = await server.createDatabase()
    const writer = new pg.Pool({ connectionString: url, max: 1 }).on('error', () => undefined)
    open.defer(() => writer.end())
    await writer.query(`${outboxSql}; ${consumerSql}; ${sql}`)
    const pooler = needsPooler && open.use(await startForgetfulPooler(url, 4))
    const database = open.use(await countedDatabase(pooler?.url(new URL(url).pathname.slice(1)) ?? url))
    const arrived: string[] = []
    const publisher = testPublisher((events) => ({ acknowledged: arrived.push(...events.map(({ topic }) => topic)) }))
    await start(database, { publisher }, open)
    running.push({ name, gigabytes, writer, database, arrived })
  }

  const received = new Map<string, number>()
  const isTooMuch = ({ name, gigabytes }: { name: string; gigabytes: number }): boolean =>
    (received.get(name) ?? Infinity) > gigabytes
  for (let window = 0; window < mostWindows && running.some(isTooMuch); window++) {
    for (const { database } of running) database.takeTraffic()
    const began = performance.now()
    // The subject is what happens in a stretch of time without any work, so there is no signal to wait for.
    await delay(windowMs)
    const months = (performance.now() - began) / msOfAMonth
    for (const { name, database } of running) received.set(name, database.takeTraffic().replyBytes / months / 1e9)
  }
  expect(running.filter(isTooMuch).map(({ name }) => [name, received.get(name)])).toEqual([])
  for (const { name, writer, arrived } of running) {
    await writer.query(
      `insert into ${name === 'a consumer' ? 'inbox_billing' : 'outbox'}.events (topic) values ('orders')`,
    )
    await expect.poll(() => arrived, { timeout: 10_000, message: name }).toEqual(['orders'])
  }
}, 180_000)
