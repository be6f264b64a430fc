import { type PostgresServer, startPostgres } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { aroundStatements, purposeOf } from '../support/around-statements.ts'
import { type OutboxFixture, outboxFixture } from '../support/outbox-fixture.ts'
import { type WatchedSessions, watchSessions } from '../support/watched-sessions.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await startPostgres()
})
afterAll(() => server.stop())

async function fixtureOn(url: string): Promise<OutboxFixture & { readonly sessions: WatchedSessions }> {
  let sessions: WatchedSessions | undefined
  const fixture = await outboxFixture(undefined, {
    alter: (client) => {
      const { watched, ...rest } = watchSessions(client)
      sessions = watched
      return rest
    },
    url,
  })
  if (sessions === undefined) throw new Error('the client was not watched')
  return { ...fixture, sessions, [Symbol.asyncDispose]: () => fixture[Symbol.asyncDispose]() }
}

/** Resolves when both are signalled as broken, or as working again. */
async function said(fixture: OutboxFixture, ok: boolean): Promise<void> {
  for (const use of ['find', 'ownership'])
    await fixture.signal((signal) => signal.kind === 'database' && signal.use === use && signal.ok === ok)
}

describe('a relay without its database', () => {
  it('keeps trying, is degraded but alive, and delivers within 10 s of the recovery at its usual pace', async () => {
    await using fixture = await fixtureOn(await server.createDatabase())
    const { sessions } = fixture
    await using relay = fixture.relay()
    await relay.start()
    await fixture.enqueue({ payload: 'before' })
    await fixture.deliveries(1)
    await fixture.signal(({ kind }) => kind === 'settled')

    await server.kill()
    await said(fixture, false)
    // By then it waits as long between two attempts as it ever will: an outage of hours looks the same.
    await expect.poll(() => sessions.refused, { timeout: 25_000 }).toBeGreaterThanOrEqual(16)
    expect(relay.health()).toMatchObject({ state: 'running', live: true, database: { ok: false } })
    const told = fixture.signals.flatMap((signal) => (signal.kind === 'database' ? [signal.use] : []))
    expect(told.sort()).toEqual(['find', 'ownership'])

    await server.restart()
    const from = performance.now()
    await fixture.enqueue({ payload: 'after' })
    await fixture.deliveries(2)
    expect(performance.now() - from).toBeLessThan(10_000)
    await fixture.when(() => relay.health().database.ok)
    sessions.forget()
    for (let n = 3; n < 10; n++) {
      await fixture.enqueue({ payload: String(n) })
      await fixture.deliveries(n)
    }
    for (const purpose of ['find', 'heartbeat', 'acknowledge', 'listen'])
      expect(sessions.atOnce(purpose)).toBeLessThanOrEqual(1)
    await relay.drain()
    expect(fixture.delivered).toEqual(['before', 'after', ...Array.from({ length: 7 }, (_, n) => String(n + 3))])
  }, 60_000)

  it('shows the latest cause in its health and signals the outage once', async () => {
    let failures = 0
    let failing = false
    await using fixture = await outboxFixture(undefined, {
      alter: (client) =>
        aroundStatements(client, (statement, run) => {
          if (!failing || purposeOf(statement) !== 'find') return run()
          failures += 1
          throw new Error(`failure ${String(failures)}`)
        }),
    })
    await using relay = fixture.relay()
    await relay.start()
    failing = true
    const cause = (): string => (relay.health().database.cause as Error | undefined)?.message ?? ''
    await expect.poll(cause).toMatch(/: failure ([2-9]|\d\d)/)
    failing = false
    await fixture.signal((signal) => signal.kind === 'database' && signal.ok)
    expect(fixture.signals.filter(({ kind }) => kind === 'database')).toHaveLength(2)
    expect(relay.health().database).toEqual({ ok: true, cause: undefined })
  })

  it('disconnects from a hanging server after the statement timeout, and reconnects when it answers', async () => {
    await using fixture = await fixtureOn(await server.createDatabase())
    await using relay = fixture.relay({ statementTimeoutMs: 2000, leaseMs: 3000 })
    await relay.start()
    await fixture.enqueue({ payload: 'before' })
    await fixture.deliveries(1)
    await fixture.signal(({ kind }) => kind === 'settled')
    server.pause()
    try {
      await said(fixture, false)
      expect(relay.health()).toMatchObject({ state: 'running', live: true, database: { ok: false } })
    } finally {
      server.resume()
    }
    await said(fixture, true)
    await fixture.enqueue({ payload: 'after' })
    await fixture.when(() => fixture.delivered.includes('after'))
    await relay.drain()
    expect(fixture.delivered).toEqual(['before', 'after'])
  }, 60_000)
})
