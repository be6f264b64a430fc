import { type PostgresServer, startPostgres } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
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
