import { freshDatabase, startProxy } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'
import { type WatchedSessions, watchSessions } from '../../support/watched-sessions.ts'

/** Commits an event as another process does: no relay of this one is woken. */
async function enqueueElsewhere(fixture: OutboxFixture, payload: string): Promise<void> {
  await fixture.pool.query("insert into outbox.events (topic, key, payload) values ('orders', 'k', $1)", [
    Buffer.from(payload),
  ])
}

function finds({ signals }: OutboxFixture): number {
  return signals.filter(({ kind }) => kind === 'found').length
}

describe('a working listener that receives no notifications', () => {
  it('delays events by the poll interval at most', async () => {
    await using fixture = await outboxFixture(undefined, {
      alter: (client) => ({
        ...client,
        async connect() {
          const connection = await client.connect()
          return { ...connection, onNotification: () => undefined }
        },
      }),
    })
    await using relay = fixture.relay()
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    for (let n = 1; n <= 2; n++) {
      // From the slowest pace on.
      const idle = finds(fixture)
      await fixture.when(() => finds(fixture) > idle + 62)
      await enqueueElsewhere(fixture, String(n))
      const committed = finds(fixture)
      await fixture.deliveries(n)
      // One poll may have been in flight at the commit.
      expect(finds(fixture) - committed).toBeLessThanOrEqual(2)
    }
  }, 120_000)
})

describe('a listener whose connection', () => {
  /** A relay behind a proxy, that wakes up only on request. */
  async function behindProxy(
    work: (parts: {
      readonly fixture: OutboxFixture
      readonly sessions: WatchedSessions
      readonly strand: () => void
      /** How many notifications reached the relay. */
      readonly heard: () => number
    }) => Promise<void>,
  ): Promise<void> {
    const url = new URL(await freshDatabase())
    await using proxy = await startProxy(Number(url.port))
    const direct = url.href
    url.port = String(proxy.port)
    const pool = new pg.Pool({ connectionString: url.href, max: 10 })
    pool.on('error', () => undefined)
    let heard = 0
    const { watched: sessions, ...client } = watchSessions(fromPg(pool))
    await using fixture = await outboxFixture(undefined, {
      alter: (given) => ({
        ...given,
        async connect() {
          const connection = await client.connect()
          return {
            ...connection,
            onNotification(listener) {
              connection.onNotification?.((channel) => {
                heard += 1
                listener(channel)
              })
            },
          }
        },
      }),
      url: direct,
    })
    await work({ fixture, sessions, strand: () => proxy.strand(), heard: () => heard })
    await fixture.outbox.close()
    await pool.end()
  }

  it(
    'is dropped silently by the network reconnects after the statement timeout and loses nothing',
    () =>
      behindProxy(async ({ fixture, sessions, strand, heard }) => {
        await using other = createOutbox({ client: fromPg(fixture.pool) })
        await using relay = fixture.relay({ statementTimeoutMs: 2000, leaseMs: 4000 })
        await relay.start()
        await fixture.signal(({ kind }) => kind === 'idle')
        const [listens, backend] = [sessions.sent('listen'), sessions.backend('find')]
        strand()
        await enqueueElsewhere(fixture, '1')
        expect(await fixture.deliveries(1)).toEqual(['1'])
        await fixture.when(() => sessions.backend('find') !== backend && sessions.sent('listen') > listens)
        expect(fixture.signals).toContainEqual(
          expect.objectContaining({
            kind: 'database',
            use: 'find',
            ok: false,
            cause: expect.objectContaining({ code: 'DATABASE_UNREACHABLE' }) as unknown,
          }),
        )
        await fixture.signal((signal) => signal.kind === 'database' && signal.use === 'find' && signal.ok)
        const before = heard()
        other.wake()
        await expect.poll(heard).toBeGreaterThan(before)
      }),
    60_000,
  )

  it(
    'ends five times listens again each time',
    () =>
      behindProxy(async ({ fixture, sessions, heard }) => {
        await using other = createOutbox({ client: fromPg(fixture.pool) })
        await using relay = fixture.relay()
        await relay.start()
        await fixture.signal(({ kind }) => kind === 'idle')
        for (let n = 1; n <= 5; n++) {
          const [listens, backend] = [sessions.sent('listen'), sessions.backend('find')]
          await fixture.pool.query('select pg_terminate_backend($1)', [backend])
          await enqueueElsewhere(fixture, String(n))
          await fixture.deliveries(n)
          expect(sessions.sent('listen')).toBe(listens + 2)
          const before = heard()
          other.wake()
          await expect.poll(heard).toBe(before + 1)
        }
        expect(fixture.delivered).toEqual(['1', '2', '3', '4', '5'])
      }),
    60_000,
  )
})
