import { createOutbox, fromPg } from '@inorder/core'
import { type ConsumerHandler, createConsumer } from '@inorder/core/consumer'
import { startPostgres, startProxy, startRedis, until } from '@inorder/harness'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import pg from 'pg'
import { expect } from 'vitest'
import { type Ended, inorder } from '../../../packages/cli/test/terminal.ts'

const eventually = <T>(check: () => T | Promise<T>): Promise<T> => until(check, { timeoutMs: 30_000, everyMs: 100 })

/** The flags of a backfill that rebuilds the ledger from the shop's table. */
export const fromTheTable: readonly string[] = [
  ...['--reset', 'truncate balances'],
  ...['--query', "select id as key, 'opened' as type, balance as payload from accounts"],
]

/** A balance doubles before each payment, so a lost, repeated or reordered event changes the result. */
const paySql = (table: string): string =>
  `insert into ${table} values ($1, $2) on conflict (id) do update set balance = 2 * ${table}.balance + excluded.balance`

const apply: ConsumerHandler<Pick<pg.PoolClient, 'query'>> = ({ key, payload }, { tx }) =>
  tx.query(paySql('balances'), [key, Buffer.from(payload ?? []).toString()])

/** The address of a database stays the same when a test moves it to a standby or to a restored server. */
async function databaseAt(disposal: AsyncDisposableStack, directUrl: string, table: string) {
  const url = new URL(directUrl)
  const network = disposal.use(await startProxy(Number(url.port)))
  url.port = String(network.port)
  const pool = new pg.Pool({ connectionString: url.href, max: 20 }).on('error', () => undefined)
  disposal.defer(() => pool.end())
  await pool.query(`create table ${table} (id text primary key, balance bigint)`)
  return {
    url: url.href,
    pool,
    client: fromPg(pool),
    rows: async (): Promise<object[]> => (await pool.query<object>(`select * from ${table} order by id`)).rows,
    async moveTo({ port }: { port: number }): Promise<void> {
      network.retarget(port)
      network.reset()
      await eventually(() => pool.query('select'))
    },
  }
}

/** Prepares a shop, Redis, and the consumer `ledger`, which copies the shop's balances. No relay and no replica runs yet. */
export async function shopAndLedger(disposal: AsyncDisposableStack, shopUrl: string, ledgerUrl: string) {
  const { url } = disposal.use(await startRedis({ appendOnly: true }))
  const redis = disposal.adopt(new Redis(url), (each) => each.disconnect())
  const shop = await databaseAt(disposal, shopUrl, 'accounts')
  const ledger = await databaseAt(disposal, ledgerUrl, 'balances')
  const outbox = disposal.use(createOutbox({ client: shop.client }))
  await outbox.migrate()
  // A short lease lets a relay or a replica take over soon after a restore.
  const common = { leaseMs: 6000 }
  const cli = (...words: string[]): Promise<Ended> =>
    inorder([...words, '--consumer', 'ledger'], {
      env: { DATABASE_URL: shop.url, INORDER_CONSUMERS: `ledger=${ledger.url}` },
    })
  const reasons = async (): Promise<string[]> =>
    (await ledger.pool.query<{ reason: string }>('select reason from inbox_ledger.starts')).rows.map(
      ({ reason }) => reason,
    )
  let amount = 0

  /** Pays a new amount into each of three accounts. */
  const pay = (): Promise<void> =>
    outbox.transaction(shop.pool, async (tx) => {
      for (const key of ['a', 'b', 'c']) {
        await tx.query(paySql('accounts'), [key, ++amount])
        await outbox.enqueue(tx, { topic: 'accounts', key, type: 'paid', payload: amount })
      }
    })

  /** Waits until all events are published, and then lets the broker forget them, as a queue does. */
  async function forget(): Promise<void> {
    const unpublished = "select from outbox.events where status <> 'published'"
    await eventually(async () => expect((await shop.pool.query(unpublished)).rowCount).toBe(0))
    await redis.xtrim('accounts', 'MAXLEN', 0)
  }

  return {
    ...{ shop, ledger, outbox, cli, reasons, pay, forget },
    payAndForget: (): Promise<void> => pay().then(forget),
    startRelay: async () => {
      const relay = disposal.use(outbox.relay({ ...common, publisher: redisStreamsPublisher({ url }) }))
      await relay.start()
      return relay
    },
    startConsumer: async (options: { readonly startAt?: 'oldest' } = {}) => {
      const receiver = redisStreamsReceiver({ url, stream: 'accounts' })
      const handlers = { opened: apply, paid: apply }
      const consumer = disposal.use(
        createConsumer({ ...common, ...options, name: 'ledger', client: ledger.client, receiver, handlers }),
      )
      await consumer.migrate()
      await consumer.start()
      return consumer
    },
    backfill: async (...flags: readonly string[]): Promise<void> => {
      const { code, stderr } = await cli('backfill', '--topic', 'accounts', '--yes', ...flags)
      expect(code, stderr).toBe(0)
    },
    ledgerIsRight: () => eventually(async () => expect(await ledger.rows()).toEqual(await shop.rows())),
    ledgerWaits: () => eventually(async () => expect(await reasons()).toContain('joined late')),
  }
}

/** Gives the shop and the ledger a server each, which a test may kill or restore. */
export async function onTwoServers(disposal: AsyncDisposableStack) {
  const [shopServer, ledgerServer] = [disposal.use(await startPostgres()), disposal.use(await startPostgres())]
  return { shopServer, ledgerServer, ...(await shopAndLedger(disposal, shopServer.url(), ledgerServer.url())) }
}
