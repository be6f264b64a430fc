import { startPostgres, startProxy, startStandby } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { consumerFixture, consumerSql, message } from '../../support/consumer-fixture.ts'
import { insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'

interface Cluster {
  /** The address that moves to the standby in a failover. */
  readonly url: string
  /** The synchronous standby receives nothing more, so only commits that do not wait for it still end. */
  cutOff(): Promise<void>
  /** Kills the primary and promotes the standby. It resolves with the rows of a query that runs before anything else does there. */
  failOver(query: string): Promise<unknown[]>
}

function ended<Part extends AsyncDisposable>(part: Part): Part {
  onTestFinished(() => Promise.resolve(part[Symbol.asyncDispose]()))
  return part
}

async function ask(url: string, query: string): Promise<unknown[]> {
  const client = new pg.Client({ connectionString: url }).on('error', () => undefined)
  await client.connect()
  return (await client.query<object>(query).finally(() => client.end())).rows
}

async function startCluster(): Promise<Cluster> {
  const primary = ended(await startPostgres())
  const [wal, address] = [ended(await startProxy(primary.port)), ended(await startProxy(primary.port))]
  const standby = ended(await startStandby(primary, { via: wal.port }))
  await ask(primary.url(), `alter system set synchronous_standby_names = '*'`)
  await ask(primary.url(), 'select pg_reload_conf()')
  await expect
    .poll(() => ask(primary.url(), 'select sync_state from pg_stat_replication'))
    .toEqual([{ sync_state: 'sync' }])
  return {
    url: primary.url().replace(`:${String(primary.port)}/`, `:${String(address.port)}/`),
    async cutOff() {
      // This commit ends when the standby also has every earlier commit.
      await ask(primary.url(), 'create table received (); drop table received')
      wal.refuse(true)
      wal.reset()
    },
    async failOver(query) {
      address.refuse(true)
      address.reset()
      await primary.kill()
      await standby.promote()
      const rows = await ask(standby.url(), query)
      address.retarget(standby.port)
      address.refuse(false)
      return rows
    },
  }
}

const ownersIn = (schema: string): string => `select count(distinct owner)::int owners from ${schema}.slots`
const slotsOf = (...all: { health(): { slots: number } }[]): number[] => all.map((each) => each.health().slots)
const keys = 40
const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)
/** The numbers of each key, in the order in which they came. The number `n` has the key `n % keys`. */
const byKey = (numbers: readonly number[]): number[][] =>
  upTo(keys).map((key) => numbers.filter((n) => n % keys === key % keys))

describe('a failover that loses the latest commits of the leases', () => {
  it('loses no event and keeps the order of first deliveries, although a release and a claim are undone', async () => {
    const cluster = await startCluster()
    const fixture = ended(await outboxFixture(undefined, { url: cluster.url }))
    // The rate limit leaves events of every key for the time after the failover.
    const options = { maxPerSecond: 40, batchSize: 2 }
    // A relay stores the beginning of a topic before its first event, and that commit would wait for the standby.
    await insertEvents(fixture.pool, 1, {})
    await fixture.relay().drain()
    await fixture.pool.query('delete from outbox.events')
    fixture.delivered.length = 0
    await fixture.operator.pause({ topic: 'orders' }, { reason: 'a test' })
    await insertEvents(fixture.pool, 400, { key: `(n % ${String(keys)})::text` })
    const first = await fixture.polling(options)
    await cluster.cutOff()
    const second = await fixture.polling(options)
    await expect.poll(() => slotsOf(first, second)).toEqual([128, 128])
    await fixture.pool.query('set local synchronous_commit = local; delete from outbox.holds')
    await fixture.deliveries(100)

    expect(await cluster.failOver(ownersIn('outbox'))).toEqual([{ owners: 1 }])
    await expect.poll(() => fixture.pool.query('delete from outbox.holds')).toBeDefined()
    await expect.poll(() => fixture.states(), { timeout: 60_000 }).toEqual({ published: 400 })
    expect(byKey([...new Set(fixture.delivered.map(Number))])).toEqual(byKey(upTo(400)))
    await expect.poll(() => slotsOf(first, second)).toEqual([128, 128])
  })

  it('is followed by a new registration, with the retention and the topics of the group', async () => {
    const cluster = await startCluster()
    const fixture = ended(await outboxFixture(undefined, { url: cluster.url }))
    await cluster.cutOff()
    // The relay registers, but its first poll waits for the standby.
    await fixture.relay({ group: 'billing', topics: ['orders'], retainPublishedMs: 3_600_000 }).start()
    const stored = `select topic, retain_ms::int from outbox.retentions full join outbox.group_topics using (relay_group, topic)
      where relay_group = 'billing' and exists (table outbox.retentions) = exists (table outbox.group_topics)`

    expect(await cluster.failOver(stored)).toEqual([])
    await expect.poll(() => ask(cluster.url, stored)).toEqual([{ topic: 'orders', retain_ms: 3_600_000 }])
  })

  it('gives no event a second effect behind an inbox', async () => {
    const cluster = await startCluster()
    await ask(cluster.url, consumerSql)
    const fixture = ended(await consumerFixture(cluster.url))
    const options = { maxPerSecond: 40 }
    const first = await fixture.started(options)
    await first.store(upTo(400).map((n) => message(String(n), { key: String(n % keys) })))
    await expect.poll(async () => (await fixture.effects()).length).toBeGreaterThan(0)
    await cluster.cutOff()
    const second = await fixture.started(options)
    await expect.poll(() => second.health().slots).toBeGreaterThan(0)
    const waiting = `select from pg_stat_activity where wait_event = 'SyncRep'`
    await expect.poll(async () => (await ask(cluster.url, waiting)).length).toBeGreaterThan(0)

    expect(await cluster.failOver(ownersIn('inbox_billing'))).toEqual([{ owners: 1 }])
    const left = `select from inbox_billing.events where status <> 'published'`
    await expect.poll(() => ask(cluster.url, left), { timeout: 60_000 }).toEqual([])
    expect(byKey((await fixture.effects()).map(Number))).toEqual(byKey(upTo(400)))
  })
})
