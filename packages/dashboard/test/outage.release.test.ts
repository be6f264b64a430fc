import { fromPg } from '@inorder/core'
import { type PostgresServer, startPostgres } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { consumerFixture, poisoned } from '../../core/test/support/consumer-fixture.ts'
import { createDashboard } from '../src/index.ts'
import { type DashboardFixture, dashboardFixture } from './dashboard-fixture.ts'

/** The longest wait for a page, in ms: a statement may take 5 s, and the answer of a frozen server is awaited 1 s more. */
const answerMs = 10_000

const otherPages = ['events', 'blocked', 'failures', 'activity', 'event?id=1', 'key?topic=t&key=k', 'search?q=k']

let server: PostgresServer
let fixture: DashboardFixture
beforeAll(async () => {
  server = await startPostgres()
  fixture = await dashboardFixture({}, await server.createDatabase())
})
afterAll(async () => {
  await fixture[Symbol.asyncDispose]()
  await server.stop()
})

describe('a dashboard without its database', () => {
  it.each([
    ['frozen', () => Promise.resolve().then(() => server.pause()), () => Promise.resolve().then(() => server.resume())],
    ['killed', () => server.kill(), () => server.restart()],
  ])('shows the last figures of a server that is %s, and the current ones when it is back', async (_, stop, start) => {
    await expect.poll(async () => (await fixture.get('now')).text).toContain('No event is pending')
    await stop()
    const began = performance.now()
    const answers = await Promise.all(otherPages.map((page) => fixture.get(page)))
    expect(performance.now() - began).toBeLessThan(answerMs)
    for (const { status, text } of answers) {
      expect(status).toBe(503)
      expect(text).toContain('Cannot reach the database')
    }
    await expect.poll(async () => (await fixture.get('now')).text).toContain('The database does not answer now')
    const asked = performance.now()
    expect((await fixture.get('now')).text).toMatch(/<h1>The database does not answer.*The verdict then was: No event/s)
    expect(performance.now() - asked).toBeLessThan(4000)
    await start()
    await expect.poll(async () => (await fixture.get('now')).text).not.toContain('The database does not answer')
  })
})

it('a frozen server hides no consumer on another server, and every page names the frozen places', async () => {
  await using billing = await consumerFixture()
  await poisoned(billing, { leaseMs: 30_000 })
  const consumers = [{ name: 'mail' }, { name: 'billing', client: fromPg(billing.pool) }]
  await using dashboard = createDashboard({ client: fromPg(fixture.pool), consumers, authorize: () => 'jane' })
  server.pause()
  onTestFinished(() => server.resume())
  const pages = ['now', 'events', 'blocked', 'failures', 'key?key=p', 'search?q=customer', '~inbox_billing/event?id=3']
  await Promise.all(
    pages.map(async (page) => {
      const answer = await dashboard.fetch(new Request(`http://localhost/${page}`))
      const text = (await answer.text()).replaceAll(/<[^>]*>/g, '')
      expect(answer.status, page).toBe(200)
      expect(text, page).toMatch(/Outbox ?cannot be read.*mail ?cannot be read.*no such customer/s)
    }),
  )
})
