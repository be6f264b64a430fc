import { createOutbox, type EventContent, fromPg } from '@inorder/core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { createDashboard, type DashboardOptions } from '../src/index.ts'
import { type DashboardFixture, dashboardFixture } from './dashboard-fixture.ts'

let fixture: DashboardFixture
beforeAll(async () => {
  fixture = await dashboardFixture()
  // The unpublished events are older than the 10,000 rows that one statement of a search reads.
  await fixture.pool.query(`insert into outbox.events (topic, key, type, status, attempts, available_at, failed_at, last_error, payload) values
      ('orders', 'a', 'placed', 'held', 3, null, now(), 'no address', 'PRIVATE'),
      ('orders', 'a', 'paid', 'pending', 0, null, null, null, null),
      ('orders', 'b', 'placed', 'pending', 1, now() + interval '1 h', null, 'no stock', null),
      ('bills', 'c', 'sent', 'pending', 0, null, null, null, null),
      ('bills', 'd', 'sent', 'scheduled', 0, now() + interval '1 h', null, null, null),
      ('bills', 'e', 'sent', 'failed', 3, null, now(), 'no paper', null);
    insert into outbox.events (topic, key, status, failed_at, last_error) select 'mails', n, 'failed', now() - n * interval '1 s', 'bounced' from generate_series(1, 60) n;
    insert into outbox.events (topic, key, type, status, published_at, ready_at) select 'news', n, 'told', 'published', at, at
      from generate_series(1, 10500) n, lateral (select now() - n * interval '100 ms' as at) published`)
})
afterAll(() => fixture[Symbol.asyncDispose]())

const idsIn = (page: string): number[] => [...page.matchAll(/<a href="event\?id=(\d+)">#/g)].map(([, id]) => Number(id))
const linkOf = (page: string, text: string): string =>
  new RegExp(`href="([^"]*)">(?:<span>)?${text}<`).exec(page)?.[1]?.replaceAll('&amp;', '&') ?? 'no such link'

describe('a list of events', () => {
  it.each([
    ['Ready', [4]],
    ['Retrying', [3]],
    ['Blocked', [2]],
    ['Scheduled', [5]],
    ['Held', [1]],
  ])('opens from the count %s, however old its events are', async (name, ids) => {
    const { text } = await fixture.get(linkOf((await fixture.get('now')).text, name))
    expect(idsIn(text)).toEqual(ids)
  })

  it.each([
    ['events?state=pending', [4, 3, 2]],
    ['search?q=Pending', [4, 3, 2]],
    ['search?q=sent', [6, 4]],
    ['search?q=61', [127, 61]],
    ['events?key=61', [127]],
    ['key?topic=news&key=61', [127]],
    ['events?state=pending&topic=orders&key=&type=&cause=', [3, 2]],
    ['events?state=blocked&topic=orders&key=a', [2]],
    ['events?state=pending&type=placed', [3]],
    ['events?state=failed&cause=paper', [6]],
    ['events?state=published&key=10500', [10_566]],
  ])('%s has what was asked for', async (path, ids) => {
    expect(idsIn((await fixture.get(path)).text)).toEqual(ids)
  })

  it('continues on the next page with the same filter', async () => {
    const first = (await fixture.get('events?state=failed&topic=mails')).text
    const second = (await fixture.get(linkOf(first, 'Next page'))).text
    expect([...idsIn(first), ...idsIn(second)]).toEqual(Array.from({ length: 60 }, (_, n) => 66 - n))
    expect(second).not.toContain('Next page')
  })

  it.each([
    ['events?state=lost', 404],
    ['events?state=failed&before=many', 400],
  ])('%s is refused', async (path, status) => {
    expect(await fixture.get(path)).toMatchObject({ status })
  })
})

it('the first page names its outbox, lists each topic, and has charts from the first visit', async () => {
  const { rows } = await fixture.pool.query<{ name: string }>('select current_database() name')
  const { text } = await fixture.get('now')
  expect(text).toContain(`<title>Critical · ${rows[0]?.name} / outbox · Inorder</title>`)
  expect([...text.matchAll(/href="events\?topic=(\w+)"/g)].map(([, topic]) => topic)).toEqual([
    'bills',
    'mails',
    'orders',
    'news',
  ])
  expect(text.match(/<title>[\d:]+ to [\d:]+: 10\/s</g)?.length).toBeGreaterThan(10)
})

it.each(['event?id=7', 'action?verb=requeue&id=7'])(
  '%s warns that an old event may take effect twice',
  async (path) => {
    await fixture.pool.query(
      `update outbox.events set created_at = now() - interval '9 days', attempts = 1, status = 'held' where id = 7`,
    )
    expect((await fixture.get(path)).text).toContain('was written 9 days ago')
  },
)

async function pageWith(options: Partial<DashboardOptions>, path: string, init?: RequestInit): Promise<Response> {
  await using dashboard = createDashboard({ client: fromPg(fixture.pool), authorize: () => 'jane', ...options })
  return await dashboard.fetch(new Request(`http://localhost/ops/${path}`, init))
}

describe('redact', () => {
  it.each<[string, (content: EventContent) => unknown]>([
    ['returns nothing', () => undefined],
    ['returns a promise', (content) => Promise.resolve(content)],
    ['rejects', () => Promise.reject(new Error('PRIVATE'))],
    ['returns text', () => 'hidden'],
    ['throws', ({ payload }) => JSON.parse(new TextDecoder().decode(payload ?? undefined)) as unknown],
  ])('that %s shows nothing, and the log says why', async (_, redact) => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    const page = await (await pageWith({ redact } as Partial<DashboardOptions>, 'event?id=1&content=yes')).text()
    expect(page).toContain('Headers and payload are not shown')
    expect(page).not.toContain('PRIVATE')
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('`redact` failed'), 'InorderWarning')
  })

  it('changes what is shown', async () => {
    const redact = (content: EventContent): EventContent => ({ ...content, payload: Buffer.from('hidden') })
    expect(await (await pageWith({ redact }, 'event?id=1&content=yes')).text()).toContain('<bdi>hidden</bdi>')
  })
})

describe('a dashboard of many outboxes', () => {
  const schemas = ['tenant*']
  beforeAll(async () => {
    for (const schema of ['tenant_a', 'tenant b+ü']) {
      await using outbox = createOutbox({ client: fromPg(fixture.pool), schema })
      await outbox.migrate()
    }
    await fixture.pool.query(
      `insert into tenant_a.events (topic, key, status, failed_at, last_error) values ('orders', 'a', 'failed', now(), 'no such customer')`,
    )
  })

  it('lists them with their verdicts, the worst first, and each link opens its outbox', async () => {
    await using dashboard = createDashboard({ client: fromPg(fixture.pool), authorize: () => 'jane', schemas })
    const get = async (path: string): Promise<string> =>
      (await dashboard.fetch(new Request(`http://localhost/${path}`))).text()
    await expect.poll(() => get('')).toMatch(/1 of 2 has a problem\.<.*tenant_a.*no such customer.*tenant b/s)
    const links = [...(await get('')).matchAll(/href="(~[^"]*)"/g)].map(([, link = '']) => link)
    const titles = await Promise.all(
      links.map(async (link) => /<title>(\w+).* \/ (.*) ·/.exec(await get(link))?.slice(1)),
    )
    expect(titles).toEqual([
      ['Critical', 'tenant_a'],
      ['Event', 'tenant_a'],
      ['Unknown', 'tenant b+ü'],
    ])
  })

  it.each([
    ['~tenant_a/action', 'pending'],
    ['~outbox/action', 'held'],
    ['action', 'held'],
  ])('acts only in a listed outbox that the path names: %s', async (path, status) => {
    const body = new URLSearchParams({ verb: 'requeue', id: '1' })
    await pageWith({ schemas }, path, { method: 'POST', body, headers: { 'sec-fetch-site': 'same-origin' } })
    const { rows } = await fixture.pool.query(
      `select status from ${status === 'held' ? 'outbox' : 'tenant_a'}.events where id = 1`,
    )
    expect(rows).toEqual([{ status }])
  })

  it.each([
    ['~outbox/now', '../outboxes'],
    ['~%zz/now', '../outboxes'],
    ['~tenant_a', '~tenant_a/now'],
    ['event?id=1', 'outboxes'],
  ])('sends a visitor of %s to %s', async (path, location) => {
    expect((await pageWith({ schemas }, path)).headers.get('location')).toBe(location)
  })

  it('is refused together with schema', () => {
    expect(() => createDashboard({ client: fromPg(fixture.pool), schemas, schema: 'outbox' })).toThrow(
      /schemas.*schema/,
    )
  })
})
