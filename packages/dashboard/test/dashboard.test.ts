import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type DashboardFixture, dashboardFixture } from './dashboard-fixture.ts'

const markup = `<img src=x onerror="alert('key')">`
let fixture: DashboardFixture
beforeAll(async () => {
  fixture = await dashboardFixture()
  const { outbox, pool } = fixture
  const order = (key: string, payload: unknown) => ({ topic: 'orders', key, payload: JSON.stringify(payload) })
  await outbox.transaction(pool, (tx) =>
    outbox.enqueue(tx, [order('7', { total: 12 }), order('7', { total: 13 }), order(markup, markup), order('9', 1)]),
  )
  await pool.query(
    "update outbox.events set status = 'held', attempts = 3, failed_at = now(), last_error = $1 where id = 1",
    [`the address is missing ${markup}`],
  )
})
afterAll(() => fixture[Symbol.asyncDispose]())

describe('a person who looks for order 7', () => {
  it('sees on the first page that its key is blocked, and by what', async () => {
    const { status, text } = await fixture.get('')
    expect(status).toBe(200)
    expect(text).toContain('Event #1 of the key 7 failed, and is held')
    expect(text).toContain('the address is missing')
    expect(text).toContain('event?id=1')
  })

  it('finds its key by its name, and the event by its id', async () => {
    expect((await fixture.get('search?q=7')).text).toContain('Blocked by')
    expect((await fixture.get('search?q=%231')).text).toContain('has blocked its key')
    expect((await fixture.get('search?q=address is missing')).text).toContain('event?id=1')
  })

  it('shows what a requeue does, and keeps the reason in the activity', async () => {
    expect((await fixture.get('event?id=1')).text).toContain(
      'Publish event #1 of 7. The later events of its key follow in sequence.',
    )
    expect((await fixture.post({ verb: 'requeue', id: '1', reason: 'address added' })).text).toContain(
      'Event #1 is queued.',
    )
    const { rows } = await fixture.pool.query('select status, attempts from outbox.events where id = 1')
    expect(rows).toEqual([{ status: 'pending', attempts: 0 }])
    expect((await fixture.get('activity')).text).toContain('address added')
  })
})

describe('a page', () => {
  it.each([
    '',
    'events',
    'events?state=pending',
    `events?state=failed&key=${encodeURIComponent(markup)}`,
    'blocked',
    'failures',
    'activity',
    'event?id=1',
    'event?id=3&content=yes',
    'search?q=orders',
    'key?topic=orders&key=9',
  ])('%s shows the text of events as text', async (path) => {
    const { status, text, headers } = await fixture.get(path)
    expect(status).toBe(200)
    expect(text).not.toContain('<img')
    expect(headers.get('content-security-policy')).toContain("default-src 'self'")
  })

  it('is small with everything that it loads', async () => {
    let bytes = 0
    for (const path of ['', 'style.css', 'script.js']) {
      const response = await fetch(new URL(path, fixture.url), { headers: { 'accept-encoding': 'gzip' } })
      expect(response.headers.get('content-encoding')).toBe('gzip')
      // Node decodes the body.
      bytes += gzipSync(await response.arrayBuffer()).byteLength
    }
    expect(bytes).toBeLessThan(10_000)
  })

  it('is not compressed for a framework with Fetch API handlers, which may compress it again', async () => {
    const headers = { 'accept-encoding': 'gzip' }
    const response = await fixture.dashboard.fetch(new Request(fixture.url, { headers }))
    expect(response.headers.get('content-encoding')).toBeNull()
  })
})

it('an action that another site sends changes nothing', async () => {
  const answer = await fixture.post({ verb: 'discard', id: '4' }, { 'sec-fetch-site': 'cross-site' })
  expect(answer.status).toBe(403)
  const { rows } = await fixture.pool.query('select count(*)::int events from outbox.events where id = 4')
  expect(rows).toEqual([{ events: 1 }])
})

it('a read-only dashboard shows no buttons, and refuses actions', async () => {
  await using readOnly = await dashboardFixture({ readOnly: true })
  await readOnly.outbox.transaction(readOnly.pool, (tx) =>
    readOnly.outbox.enqueue(tx, { topic: 't', key: 'k', payload: 1 }),
  )
  expect((await readOnly.get('event?id=1')).text).not.toContain('Discard')
  expect((await readOnly.post({ verb: 'discard', id: '1' })).status).toBe(403)
})

it('a dashboard with authorize records who acts, and refuses everyone else', async () => {
  await using guarded = await dashboardFixture({ authorize: (request) => request.headers.get('x-user') ?? undefined })
  expect((await guarded.get('')).status).toBe(403)
  await guarded.post(
    { verb: 'pause', topic: 't', reason: 'a test' },
    { 'sec-fetch-site': 'same-origin', 'x-user': 'jane' },
  )
  expect((await guarded.get('activity', { 'x-user': 'jane' })).text).toContain('jane')
})
