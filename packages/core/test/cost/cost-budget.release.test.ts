import { type PostgresServer, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createConsumer } from '../../src/entries/consumer.ts'
import { createOutbox, fromPg, type RelayOptions } from '../../src/index.ts'
import { fill } from '../plans/plan-database.ts'
import { consumerSql, handReceiver, message } from '../support/consumer-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'
import { budgetFaults } from './budget.ts'
import budgets from './budget.json' with { type: 'json' }
import { type Cost, measureCost } from './measure-cost.ts'

const known: Readonly<Record<string, Cost | undefined>> = budgets

let server: PostgresServer
beforeAll(async () => {
  server = await startPostgres({
    settings: { shared_preload_libraries: 'pg_stat_statements', full_page_writes: 'off', autovacuum: 'off' },
  })
})
afterAll(() => server.stop())

type Outbox = ReturnType<typeof openOutbox>

function openOutbox(pool: pg.Pool) {
  return createOutbox({ client: fromPg(pool) })
}

/** Works with an outbox whose sessions have all ended afterwards. */
async function withOutbox<T>(url: string, work: (outbox: Outbox, pool: pg.Pool) => Promise<T>): Promise<T> {
  const pool = new pg.Pool({ connectionString: url, max: 10 })
  const outbox = openOutbox(pool)
  try {
    return await work(outbox, pool)
  } finally {
    await outbox.close()
    await pool.end()
  }
}

async function migrated(prepare?: (pool: pg.Pool) => Promise<unknown>): Promise<string> {
  const url = await server.createDatabase()
  await withOutbox(url, async (outbox, pool) => {
    await outbox.migrate()
    await prepare?.(pool)
    await pool.query('vacuum (analyze) outbox.events')
  })
  return url
}

/** Transactions of `eventsOfEach` events with one key each. */
const transactions = (count: number, eventsOfEach: number) => async (): Promise<Cost> => {
  const url = await migrated()
  return measureCost(url, 'without polls', () =>
    withOutbox(url, async (outbox, pool) => {
      for (let n = 0; n < count; n++)
        await outbox.transaction(pool, (tx) =>
          outbox.enqueue(
            tx,
            Array.from({ length: eventsOfEach }, () => ({ topic: 'orders', key: `key-${n}`, payload: { n } })),
          ),
        )
      return count * eventsOfEach
    }),
  )
}

const backlog = 10_000

/** A backlog that one relay publishes. */
const drained =
  (key: string, options: Partial<RelayOptions> = {}, refuseOnce = false) =>
  async (): Promise<Cost> => {
    const url = await migrated((pool) => fill(pool, backlog, key))
    return measureCost(url, 'without polls', () =>
      withOutbox(url, async (outbox) => {
        const refused = new Set<string>()
        let published = 0
        const publisher = testPublisher((run) => {
          // In a mode without refusals none of them is the first of its kind.
          const at = refuseOnce ? run.findIndex(({ eventId }) => !refused.has(eventId)) : -1
          const acknowledged = at === -1 ? run.length : at
          published += acknowledged
          const first = run[acknowledged]
          if (first === undefined) return { acknowledged }
          refused.add(first.eventId)
          return { acknowledged, failure: { kind: 'rejected', cause: new Error('refused once') } }
        })
        const relay = outbox.relay({ publisher, listen: false, ...options })
        await relay.start()
        await relay.drain()
        expect(published).toBe(backlog)
        return backlog
      }),
    )
  }

const modes: Readonly<Record<string, () => Promise<Cost>>> = {
  'enqueue, one event per transaction': transactions(500, 1),
  'enqueue, three events of a key per transaction': transactions(200, 3),
  'enqueue, 1,000 events per transaction': transactions(3, 1000),
  'relay, one event per key': drained("'key-' || n"),
  'relay, 100 keys': drained("'key-' || n % 100"),
  'relay, one key': drained("'hot'"),
  'relay, deleting acknowledged events': drained("'key-' || n % 100", { retainPublishedMs: 0 }),
  'relay, each event rejected once': drained("'key-' || n", { backoffMinMs: 0, backoffMaxMs: 0 }, true),
}

describe('an event costs the server no more than its budget', () => {
  test.each(Object.entries(modes))('%s', { timeout: 120_000 }, async (mode, measure) => {
    const cost = await measure()
    expect(budgetFaults(mode, cost, known[mode])).toEqual([])
  })
})

describe('a consumer with a backlog', () => {
  // A handled event needs BEGIN, its claim and COMMIT. Events share all other statements.
  test.each([
    ['handled', 3.9],
    ['skipped', 0.5],
  ] as const)('sends for each %s event fewer statements than %d', async (type, limit) => {
    const events = 1000
    const url = await migrated((pool) => pool.query(consumerSql))
    const { statements } = await measureCost(url, 'without polls', () =>
      withOutbox(url, async (_, pool) => {
        const receiver = handReceiver()
        await using consumer = createConsumer({
          name: 'billing',
          client: fromPg(pool),
          db: pool,
          receiver,
          handlers: { handled: () => undefined, skipped: null },
          onSignal: () => undefined,
        })
        await consumer.start()
        await receiver.store(Array.from({ length: events }, (_event, n) => message(`${n % 100}-${n}`, { type })))
        expect(await consumer.drain()).toMatchObject({ received: events, handled: type === 'handled' ? events : 0 })
        return events
      }),
    )
    expect(statements).toBeLessThan(limit)
  })
})

describe('a relay that starts and publishes one event reads at most twice the pages', () => {
  const pausedEvent = `insert into outbox.holds (topic) values ('paused'); insert into outbox.events (topic) values ('paused')`
  let usual: number
  beforeAll(async () => {
    usual = await pagesAfter('')
  })

  async function pagesAfter(oldest: string): Promise<number> {
    const url = await migrated(async (pool) => {
      await pool.query(oldest)
      // Wide rows, so that few make 8,000 pages.
      await fill(pool, 40_000, "'key-' || n", {
        status: "'published'",
        published_at: 'now()',
        last_error: "repeat('x', 1300)",
      })
      await fill(pool, 1, "'new'")
    })
    const publisher = testPublisher((run) => ({ acknowledged: run.length }))
    const cost = await measureCost(url, 'with polls', () =>
      withOutbox(url, async (outbox) => {
        expect((await outbox.relay({ publisher }).drain()).published).toBeGreaterThan(0)
        return 1
      }),
    )
    return cost.buffers
  }

  test.each([
    ['with a paused event before a long history', pausedEvent],
    ['with a ready event before a long history', `insert into outbox.events (topic) values ('orders')`],
    ['with 200,000 paused keys', 'insert into outbox.holds (lane) select generate_series(1, 200000)'],
  ])('%s', async (_, oldest) => {
    expect(await pagesAfter(oldest)).toBeLessThan(2 * usual)
  })
})
