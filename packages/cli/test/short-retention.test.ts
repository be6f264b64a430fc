import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { createOutbox, fromPg, type RelayOptions } from '@inorder/core'
import { relayMany } from '@inorder/core/many'
import { createDashboard } from '@inorder/dashboard'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { gate } from '../../core/test/support/gate.ts'
import { testPublisher } from '../../core/test/support/test-publisher.ts'
import { bothEnds, published } from './both-ends.ts'
import { type DatabaseFixture, databaseFixture, failed } from './database.ts'
import { inorder, objects } from './terminal.ts'

const hourMs = 3_600_000
const ago = (interval: string): string => `now() - interval '${interval}'`
const acknowledging = (): RelayOptions['publisher'] => testPublisher((run) => ({ acknowledged: run.length }))

/** Lets a relay store its retention, and stops that relay. */
async function retain({ pool }: DatabaseFixture, options: Partial<RelayOptions>): Promise<void> {
  await using outbox = createOutbox({ client: fromPg(pool) })
  await outbox.relay({ publisher: acknowledging(), ...options }).drain()
}

async function openShop(options: Partial<RelayOptions> = {}): Promise<DatabaseFixture> {
  const shop = await databaseFixture()
  onTestFinished(() => shop.pool.end())
  await retain(shop, options)
  return shop
}

async function pendingIds({ pool }: DatabaseFixture): Promise<string[]> {
  const { rows } = await pool.query<{ id: string }>(`select id from outbox.events where status = 'pending' order by id`)
  return rows.map(({ id }) => id)
}

async function page({ pool }: DatabaseFixture, path: string): Promise<string> {
  await using dashboard = createDashboard({ client: fromPg(pool), authorize: () => 'test' })
  return await (await dashboard.fetch(new Request(`http://localhost/${path}`))).text()
}

describe.each([
  ['a retention of 0', { retainPublishedMs: 0 }, '0 s'],
  ['a retention of an hour', { retainPublishedMs: hourMs }, '2 hours'],
  ['the default retention', {}, '8 days'],
  ['a short retention of its topic', { group: 'own', topics: ['orders'], retainPublishedMs: hourMs }, '2 hours'],
])('a failed event that is older than %s', (_, options, age) => {
  it('is left alone by a plain requeue, which names the flag that sends it', async () => {
    const shop = await openShop(options)
    await shop.insert(1, { ...failed, created_at: ago(age) })
    const ended = await shop.cli('requeue', '--all', '--yes')
    expect([ended.code, await pendingIds(shop)]).toEqual([1, []])
    expect(ended.stdout + ended.stderr).toMatch(/deleted.*add --out-of-order/s)
    expect((await shop.cli('requeue', '--all', '--out-of-order', '--yes')).stderr).toContain(
      'not known whether that keeps the order',
    )
    expect(await pendingIds(shop)).toEqual(['1'])
  })

  it('is not said to keep its order by why or by the dashboard', async () => {
    const shop = await openShop(options)
    await shop.insert(1, { ...failed, created_at: ago(age) })
    for (const text of [(await shop.cli('why', '1')).stdout, await page(shop, 'event?id=1')]) {
      expect(text).toContain('not known whether that keeps the order')
      expect(text).not.toMatch(/That keeps the order|follow in sequence|npx @inorder\/cli requeue/)
    }
  })
})

it('requeues in order what is young, held, without a key or of a topic that is kept for longer', async () => {
  const shop = await openShop({ topics: ['orders'], retainPublishedMs: hourMs })
  const old = { ...failed, created_at: ago('2 hours') }
  await shop.insert(1, { ...old, key: `'old'` })
  await shop.insert(1, { ...failed, key: `'young'` })
  await shop.insert(1, { ...old, key: `'held'`, status: `'held'` })
  await shop.insert(1, { ...old, key: 'null' })
  await shop.insert(1, { ...old, topic: `'invoices'` })
  const [report] = objects(await shop.cli('requeue', '--all', '--yes', '--json'))
  expect([report?.leftOut, await pendingIds(shop)]).toEqual([1, ['2', '3', '4', '5']])
})

it('proves no order for a role that may not read the stored retention while no relay runs', async () => {
  const shop = await openShop({ retainPublishedMs: 0 })
  await shop.insert(1, failed)
  const url = new URL(shop.url)
  url.username = `operator_${randomUUID().slice(0, 8)}`
  await shop.pool.query(`create role ${url.username} login password '${url.password}'; grant usage on schema outbox to ${url.username};
    grant all on all tables in schema outbox to ${url.username}; revoke all on outbox.retentions from ${url.username}`)
  const ended = await inorder(['--url', url.href, 'requeue', '--all', '--dry-run', '--json'])
  expect(objects(ended)).toMatchObject([{ matched: 0, leftOut: 1 }])
  expect((await inorder(['--url', url.href, 'status'])).code).toBe(0)
})

it('reads beyond 20,000 rows for a requeue, and says elsewhere that the order is not known', async () => {
  const shop = await openShop()
  await shop.insert(1, { ...failed, key: `'overtaken'` })
  await shop.insert(1, { ...failed, key: `'in order'` })
  await shop.insert(1, { ...failed, key: `'held'`, status: `'held'` })
  await shop.insert(20_001, published)
  await shop.insert(1, { ...published, key: `'overtaken'` })
  const preview = await shop.cli('requeue', '1', '--out-of-order', '--dry-run')
  for (const text of [preview.stdout, (await shop.cli('why', '1')).stdout, await page(shop, 'event?id=1')])
    expect(text).toContain('not known whether that keeps the order')
  expect((await shop.cli('requeue', '3', '--dry-run')).stdout).not.toContain('Order')
  expect((await shop.cli('requeue', '1', '--yes')).code).toBe(1)
  expect(await pendingIds(shop)).toEqual([])
  const inOrder = await shop.cli('requeue', '2', '--yes')
  expect([inOrder.code, inOrder.stderr, await pendingIds(shop)]).toEqual([0, '', ['2']])
})

it('lets repair leave out a requeued event whose successors may have been deleted', async () => {
  const { shop, billing, replica, send, deliver } = await bothEnds()
  await send('b1')
  await send('a1', { requeues: '1', created_at: ago('8 days') })
  await send('a2')
  await send('c1', { requeues: '1' })
  await deliver('b1')
  const repair = ['repair', '--consumer', `billing=${billing.url}`, '--published-from', '2020-01-01', '--yes']
  // The second run has nothing left to copy, and must not look like a success either.
  for (let run = 0; run < 2; run++) {
    const { code, stdout } = await shop.cli(...repair)
    expect([code, stdout.trim().split('\n').at(-1)]).toEqual([
      1,
      expect.stringMatching(/still lacks 2 events whose order/),
    ])
  }
  await replica.drain()
  expect(await billing.effects()).toEqual(['b1', 'c1'])
  expect((await shop.cli(...repair, '--out-of-order')).stdout).not.toContain('has so far handled no event')
  await replica.drain()
  expect(await billing.effects()).toEqual(['b1', 'c1', 'a1', 'a2'])
})

describe.each(['a relay', 'relayMany'])('health with a retention of 0 and an old backlog of %s', (kind) => {
  it.each([
    ['succeeds while events are published', false, 0],
    ['fails if the publisher hangs', true, 1],
  ])('%s', async (_, hangs, code) => {
    const shop = await openShop({ retainPublishedMs: 0 })
    await shop.insert(2000, { key: `'k'`, created_at: ago('6 min'), ready_at: ago('6 min') })
    const release = gate()
    const slow = testPublisher(async (run) => {
      await (hangs ? release.opened : sleep(20))
      return { acknowledged: run.length }
    })
    const publisher = { ...slow, capabilities: { ...slow.capabilities, maxRun: 1 } }
    const [client, options] = [fromPg(shop.pool), { publisher, retainPublishedMs: 0, leaseMs: 3000 }]
    await using outbox = createOutbox({ client })
    await using relay = kind === 'a relay' ? outbox.relay(options) : relayMany({ ...options, outboxes: [{ client }] })
    await relay.start()
    try {
      const reported = `select from outbox.relays where renewals > 1 and (state ->> 'eventsInFlight')::int > 0`
      await vi.waitUntil(async () => (await shop.pool.query(reported)).rowCount, { timeout: 20_000 })
      const ended = await shop.cli('health')
      expect([ended.code, /none has been published/.test(ended.stdout + ended.stderr)]).toEqual([code, hangs])
    } finally {
      release.open()
    }
  })
})

it('verify is complete with a retention of an hour only for a period within that hour, and keeps its exit code', async () => {
  const { shop, send, deliver, verify } = await bothEnds()
  await retain(shop, { retainPublishedMs: hourMs })
  await send('a1')
  await deliver('a1')
  const whole = await verify()
  expect([whole.code, whole.stdout]).toEqual([0, expect.stringContaining('keeps published events for only 60 min')])
  expect(objects(await verify('--json'))).toMatchObject([{ ok: true, isComplete: false }])
  const from = new Date(Date.now() - hourMs / 2).toISOString()
  expect(objects(await verify('--json', '--published-from', from))).toMatchObject([{ ok: true, isComplete: true }])
})

it('verify is complete if only a topic that the consumer does not read has a short retention', async () => {
  const { shop, send, deliver, verify } = await bothEnds()
  await retain(shop, { group: 'clicks', topics: ['clicks'], retainPublishedMs: 0 })
  await send('a1')
  await deliver('a1')
  expect(objects(await verify('--json'))).toMatchObject([{ ok: true, isComplete: true }])
  expect((await shop.cli('status')).stdout).toContain('This outbox keeps no published events of the topic clicks.')
})

it('verify is complete if the topic of the consumer is kept for longer than all other topics', async () => {
  const { shop, send, deliver, verify } = await bothEnds()
  await retain(shop, { retainPublishedMs: 0 })
  await shop.pool.query(`insert into outbox.retentions (relay_group, topic, retain_ms) values ('own', 'orders', 1e9)`)
  await send('a1')
  await deliver('a1')
  expect(objects(await verify('--json'))).toMatchObject([{ ok: true, isComplete: true }])
})

it('allows that an event which was not found waits at the broker', async () => {
  const shop = await openShop({ retainPublishedMs: 0 })
  for (const given of [randomUUID(), 'order-7']) {
    const { code, stdout, stderr } = await shop.cli('why', given)
    expect([code, stdout + stderr]).toEqual([1, expect.stringContaining('may still wait at the broker')])
    expect(await page(shop, `search?q=${given}`)).toContain('may still wait at the broker')
  }
})
