import { createOutbox, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { startPostgres, startProxy } from '@inorder/harness'
import { memoryBroker, memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import pg from 'pg'
import { expect, it } from 'vitest'
import { inorder } from '../../packages/cli/test/terminal.ts'
import { startLaggingStandby } from '../chaos/lagging-standby.ts'

/** Runs a relay and a consumer beside a synchronous standby that confirms each commit after 30 ms. Four procedures commit in batches. */
async function busyShop() {
  const open = new AsyncDisposableStack()
  const server = open.use(await startPostgres())
  const network = open.use(await startProxy(server.port))
  function poolAt(port: number): pg.Pool {
    const connectionString = server.url().replace(`:${server.port}/`, `:${port}/`)
    const pool = new pg.Pool({ connectionString, max: 20 }).on('error', () => undefined)
    open.defer(() => pool.end())
    return pool
  }
  const pool = poolAt(server.port)
  await pool.query(`create table customers as select n id, 0 version from generate_series(1, 20000) n;
    alter table customers add primary key (id); create table invoices (id int)`)
  const broker = memoryBroker()
  const outbox = open.use(createOutbox({ client: fromPg(poolAt(network.port)) }))
  const billing = open.use(
    createConsumer({
      name: 'billing',
      client: fromPg(poolAt(server.port)),
      receiver: memoryReceiver(broker),
      handlers: { orders: ({ key }, { tx }) => tx.query('insert into invoices values ($1)', [key]) },
    }),
  )
  await outbox.migrate()
  await billing.migrate()
  open.use(await startLaggingStandby(server, pool)).lag(30)
  await outbox.relay({ publisher: memoryPublisher(broker) }).start()
  await billing.start()

  /** Runs statements in a session of the application until the test ends, and returns the id of its process. */
  async function keepRunning(...statements: string[]): Promise<number> {
    const session = new pg.Client(server.url()).on('error', () => undefined)
    await session.connect()
    const [{ pid } = { pid: 0 }] = (await session.query<{ pid: number }>('select pg_backend_pid() pid')).rows
    open.defer(async () => {
      await pool.query('select pg_terminate_backend($1)', [pid])
    })
    for (const statement of statements.slice(0, -1)) await session.query(statement)
    session.query(statements.at(-1) ?? '').catch(() => undefined)
    return pid
  }
  for (const id of [1, 2, 3, 4])
    await keepRunning(
      `do $$ begin loop update customers set version = version + 1 where id = ${id}; commit; end loop; end $$`,
    )

  const count = async (rows: string): Promise<number> => (await pool.query(`select from ${rows}`)).rows.length
  return {
    network,
    pool,
    keepRunning,
    count,
    cli: (...args: string[]) => inorder(args, { env: { DATABASE_URL: server.url() } }),
    proceduresOlderThan: (age: string) =>
      count(
        `pg_stat_activity where query like 'do $$ begin loop%' and state = 'active' and query_start < now() - interval '${age}'`,
      ),
    [Symbol.asyncDispose]: () => open.disposeAsync(),
  }
}

it('health --strict passes all the time beside a healthy standby, procedures that commit in batches, a vacuum and a long report', {
  timeout: 240_000,
}, async () => {
  await using shop = await busyShop()
  await shop.keepRunning(
    'begin isolation level repeatable read',
    'select count(*) from outbox.events, inbox_billing.events',
  )
  await shop.pool.query(`insert into outbox.events (topic, payload, status, published_at)
    select 'earlier', '{}', 'published', now() from generate_series(1, 60000)`)
  await shop.keepRunning('set vacuum_cost_delay = 100', 'set vacuum_cost_limit = 1', 'vacuum outbox.events')
  let orders = 0
  // A wait for the standby becomes critical after a minute.
  while ((await shop.proceduresOlderThan('70 s')) === 0) {
    await shop.pool.query(`select outbox.enqueue('orders', $1, '{}')`, [String((orders += 1))])
    await expect.poll(() => shop.count('invoices')).toBe(orders)
    for (const schema of ['outbox', 'inbox_billing']) {
      const { code, stdout } = await shop.cli('health', '--strict', '--schema', schema)
      expect({ code, stdout }).toEqual({ code: 0, stdout: expect.stringMatching(/^healthy: .*\n$/) as string })
    }
  }
  expect(await shop.count(`pg_stat_progress_vacuum where relid = 'outbox.events'::regclass`)).toBe(1)
})

it('a relay that has lost a statement does not take those procedures for a commit that still waits', async () => {
  await using shop = await busyShop()
  await expect.poll(() => shop.proceduresOlderThan('3 s')).toBe(4)
  shop.network.dropReplies = true
  await shop.pool.query(`select outbox.enqueue('orders', n::text, '{}') from generate_series(1, 50) n`)
  // Within these two seconds, the relay sends a poll whose answer is lost.
  await expect.poll(() => shop.proceduresOlderThan('5 s')).toBe(4)
  shop.network.dropReplies = false
  shop.network.reset()
  await expect.poll(() => shop.count('invoices'), { timeout: 20_000 }).toBe(50)
})

it('status names the holder of a lock on the events, although some commit is always waiting for the healthy standby', async () => {
  await using shop = await busyShop()
  await shop.pool.query(
    `insert into outbox.events (topic, key, status, available_at) values ('orders', '1', 'scheduled', now() + interval '2 s')`,
  )
  const holder = await shop.keepRunning('begin', 'create index on outbox.events (type)')
  const status = async (): Promise<string> => (await shop.cli('status')).stdout
  const lock = `The process ${holder} of the database holds a lock on the table outbox.events`
  await expect.poll(status, { timeout: 20_000 }).toContain(lock)
  for (let call = 0; call < 10; call++) expect(await status()).toContain(lock)
})
