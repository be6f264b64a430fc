import { fromPg } from '@inorder/core'
import { freePort } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type ConsumerFixture, consumerFixture, poisoned } from '../../core/test/support/consumer-fixture.ts'
import { createDashboard, type DashboardOptions } from '../src/index.ts'
import { type DashboardFixture, dashboardFixture } from './dashboard-fixture.ts'

let billing: ConsumerFixture
let replica: Awaited<ReturnType<typeof poisoned>>
let shop: DashboardFixture
beforeAll(async () => {
  billing = await consumerFixture()
  replica = await poisoned(billing, { leaseMs: 30_000 })
  shop = await dashboardFixture({ consumers: [{ name: 'billing', client: fromPg(billing.pool) }] })
  const { rows } = await billing.pool.query<{ key: string; id: string }>(
    `select key, event_id id from inbox_billing.events where topic = 'orders' order by events.id`,
  )
  for (const { key, id } of [...rows, { key: '<lost>', id: null }, { key: '2', id: null }])
    await shop.pool.query(
      `insert into outbox.events (event_id, topic, key, status, published_at) values (coalesce($1, gen_random_uuid()), 'orders', $2, 'published', now())`,
      [id, key],
    )
})
afterAll(async () => {
  await shop[Symbol.asyncDispose]()
  await billing[Symbol.asyncDispose]()
})

const plain = (markup: string): string => markup.replaceAll(/<[^>]*>/g, '')

async function ask(options: Partial<DashboardOptions>, path: string, init?: RequestInit): Promise<string> {
  const consumers = [{ name: 'billing', client: fromPg(billing.pool) }]
  await using dashboard = createDashboard({ client: fromPg(shop.pool), consumers, authorize: () => 'jane', ...options })
  return plain(await (await dashboard.fetch(new Request(`http://localhost/${path}`, init))).text())
}

describe('a dashboard with consumers', () => {
  it.each([
    [
      'now',
      /^\s*Critical ·.*billing: Event #3 of the key p failed.*Outbox: No event.*OutboxUnknown.*Broker.*billingCritical/s,
    ],
    ['search?q=a', /All events of a were handled by billing.*#1 published.*#2 handled.*received/s],
    ['key?topic=orders&key=p', /billing: an event of p: held.*no such customer.*npx @inorder\/cli requeue /s],
    ['search?q=%3Clost%3E', /lost&.*: not received.*Open event #4.*no row/s],
    ['search?q=2', /of 2: not received.*row #2/s],
    ['key?topic=orders&key=nothing', 'No event of nothing was found'],
    ['key?topic=orders&key=a&only=outbox', 'Pause this key'],
    ['~inbox_billing/now', /whole path.*Replicas\s*replicabrokerin flight/s],
    ['now', /In the inbox of billing.*Blocked keys.*Replicas.*In the outbox.*Relays/s],
    ['failures', /This outbox has no failed.*In the inbox of billingCritical.*no such customer/s],
    ['blocked', /In the outbox.*In the inbox of billing.*p orders#3.*no such customer/s],
    ['events?state=held', /In the inbox of billing.*#3held/s],
    ['events?state=published', /Published or handled events.*#1published.*#2handled/s],
    ['key?topic=orders&key=p', /#3 held.*#4 blocked/s],
    ['~inbox_billing/key?topic=orders&key=p', /#4.*blocked.*#3.*held/s],
    ['activity', /In the outbox.*In the inbox of billing/s],
    ['search?q=%233', /In the outbox.*#3published.*In the inbox of billing.*#3held/s],
    ['event?id=2', /published.*elsewhere.*billingheld Open #3.*no such customer/s],
    ['event?id=4', 'The consumer has not received the event'],
    ['~inbox_billing/event?id=3', /Outboxpublished Open #2.*1failedError: no such customer/s],
    ['~inbox_billing/action?verb=discard&id=3', 'Discard in the inbox of billing'],
    ['~inbox_billing/failures', 'only the inbox of billing, and not the outbox'],
    ['events?before=3', 'only the outbox, and not the inbox of billing'],
    ['event?id=99', 'only the outbox, and not the inbox of billing'],
    ['events?topic=%00', 'This request has a mistake'],
  ])('answers %s', async (path, expected) => {
    expect(await ask({}, path)).toMatch(expected)
  })

  it.each(['now', 'search?q=p'])('shows the rest of %s while a place cannot be read', async (path) => {
    const down = fromPg(new pg.Pool({ host: '127.0.0.1', port: await freePort() }))
    expect(await ask({ client: down }, path)).toMatch(/Outbox cannot be read.*no such customer/s)
    const consumers = [{ name: 'mail', client: down }, { name: 'biling' }]
    expect(await ask({ consumers }, path)).toMatch(
      /mail cannot be read.*biling cannot be read.*Check its name.*published/s,
    )
  })

  it.each(['failures', 'blocked', 'events', 'search?q=such+customer', 'activity', 'event?id=2'])(
    'names a dead consumer in %s, and shows the others',
    async (path) => {
      const consumers = [
        { name: 'mail', client: fromPg(new pg.Pool({ host: '127.0.0.1', port: await freePort() })) },
        { name: 'biling' },
        { name: 'billing', client: fromPg(billing.pool) },
      ]
      const text = await ask({ consumers }, path)
      expect(text).toMatch(/mail ?cannot be read.*biling ?cannot be read.*billing.*#3/s)
      expect(text).not.toContain('migrate')
    },
  )

  it.each(['now', 'failures', 'blocked', 'events'])("links a consumer's rows in %s to its own inbox", async (path) => {
    const [, section = ''] = /In the inbox of billing(.*?)(?:In the outbox|$)/s.exec((await shop.get(path)).text) ?? []
    const folders = [...section.matchAll(/href="([^"]*)(?:events?|action)\?/g)].map(([, folder]) => folder)
    expect(new Set(folders)).toEqual(new Set(['~inbox_billing/']))
  })

  it("leads from the words of a handler's error to its event, and from there to the outbox", async () => {
    expect((await shop.get('search?q=such+customer')).text).toContain('<a href="../event?id=2">')
  })

  it("offers no action on a consumer's rows when it is read-only", async () => {
    expect(await ask({}, 'failures')).toContain('Requeue …')
    expect(await ask({ readOnly: true }, 'failures')).not.toContain('Requeue …')
  })

  it.each([
    [{ consumers: ['billing'] }, 'the name of a consumer'],
    [{ consumers: [{ name: 'a' }, { name: 'a' }] }, 'only once'],
    [{ consumers: [{ name: 'a', url: 'postgres://' }] }, 'a has url'],
    [{ consumers: [{ name: 'a', client: {} }] }, 'fromPg'],
    [{ schemas: ['*'] }, 'must be left out'],
  ])('refuses %j', async (options, expected) => {
    await expect(ask(options as Partial<DashboardOptions>, 'now')).rejects.toThrow(expected)
  })

  it('leads from a key to the requeue in the database of its consumer', async () => {
    expect((await shop.get('search?q=p')).text).toContain('<a href="~inbox_billing/event?id=3">Open event #3')
    replica.fix()
    const form = { method: 'POST', headers: { 'sec-fetch-site': 'same-origin' }, body: 'verb=requeue&id=3' }
    expect(await ask({ readOnly: true }, '~inbox_billing/action', form)).toContain('read-only')
    await ask({}, '~inbox_billing/action', form)
    await expect.poll(() => billing.effects()).toEqual(['a1', 'p1', 'p2'])
  })
})
