import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { fromPg, type Relay, type SqlConnector } from '../../src/index.ts'
import { sql } from '../support/application.ts'
import { gate } from '../support/gate.ts'
import { type Answer, type OutboxFixture, outboxFixture } from '../support/outbox-fixture.ts'
import { type Use, type WatchedSessions, watchSessions } from '../support/watched-sessions.ts'

const uses: readonly Use[] = ['find', 'settle', 'ownership', 'load']

interface RelayFixture {
  readonly fixture: OutboxFixture
  readonly relay: Relay
  readonly sessions: WatchedSessions
  /** Ends server sessions as an administrator does. Resolves when they have ended. */
  readonly end: (...backends: (number | undefined)[]) => Promise<void>
}

const listenersOf = (emitter: pg.Pool | pg.PoolClient): unknown =>
  emitter.eventNames().map((name) => [name, emitter.listenerCount(name)])
/** Inorder adds these listeners to a pool once, and no connection may leave a further listener behind. */
const ownListeners = [
  ['error', 1],
  ['acquire', 1],
]

/** A relay on a pool without the application's error listener: an unhandled error would end this process, and fail the run. */
async function withRelay(work: (relayFixture: RelayFixture) => Promise<void>, answer?: Answer): Promise<void> {
  const own: { client?: SqlConnector } = {}
  await using fixture = await outboxFixture(answer, {
    alter: (client) => ({
      ...client,
      connect: () => (own.client ?? client).connect(),
    }),
  })
  const pool = new pg.Pool({ connectionString: fixture.url, max: 10 })
  const { watched: sessions, ...watching } = watchSessions(fromPg(pool))
  own.client = watching
  const relay = fixture.relay()
  await relay.start()
  // Brings each of its sessions into use.
  await fixture.enqueue({ key: 'large', payload: Buffer.alloc(10_000, 'x') })
  await fixture.deliveries(1)
  await fixture.signal(({ kind }) => kind === 'settled')
  for (const use of uses) expect(sessions.backend(use)).toBeDefined()
  const end = async (...backends: (number | undefined)[]): Promise<void> => {
    await fixture.pool.query('select pg_terminate_backend(pid) from unnest($1::int[]) pid', [backends])
    const left = async (): Promise<unknown> =>
      (await fixture.pool.query('select from pg_stat_activity where pid = any($1)', [backends])).rowCount
    await expect.poll(left).toBe(0)
  }
  await work({ fixture, relay, sessions, end })
  await fixture.outbox.close()
  expect(listenersOf(pool)).toEqual(ownListeners)
  expect(pool.totalCount).toBe(0)
  await pool.end()
}

/** The relay's signals about the database, in order. */
function databaseSignals({ signals }: OutboxFixture): string[] {
  return signals.flatMap((signal) =>
    signal.kind === 'database' ? [`${signal.use} ${signal.ok ? 'ok' : 'broken'}`] : [],
  )
}

describe('a server session that ends', () => {
  it.each(uses)('between two statements (%s) stops nothing and raises no signal', (use) =>
    withRelay(async ({ fixture, relay, sessions, end }) => {
      const before = sessions.backend(use)
      await end(before)
      await fixture.enqueue({ key: 'large', payload: Buffer.alloc(10_000, 'y') }, { payload: 'z' })
      await fixture.deliveries(3)
      await fixture.when(() => sessions.backend(use) !== undefined && sessions.backend(use) !== before)
      await fixture.when(() => relay.health().database.ok)
      expect(databaseSignals(fixture).filter((signal) => signal.endsWith('broken')).length).toBeLessThanOrEqual(1)
    }),
  )

  it.each<[Use, string]>([
    ['find', 'events'],
    ['settle', 'events'],
    ['ownership', 'relays'],
  ])('during a statement (%s) is reported once, and its recovery once', (use, table) => {
    const [entered, release] = [gate(), gate()]
    return withRelay(
      async ({ fixture, relay, sessions, end }) => {
        await fixture.enqueue({ key: 'slow', payload: 'slow' })
        await entered.opened
        const locker = await fixture.pool.connect()
        await locker.query('begin')
        await locker.query(`lock table outbox.${table} in access exclusive mode`)
        release.open()
        const waiting = async (): Promise<number[]> => {
          const { rows } = await fixture.pool.query<{ pid: number }>(
            "select pid from pg_stat_activity where wait_event_type = 'Lock'",
          )
          return rows.map(({ pid }) => pid)
        }
        await expect.poll(waiting, { timeout: 20_000 }).toContain(sessions.backend(use))
        await end(sessions.backend(use))
        await fixture.signal((signal) => signal.kind === 'database' && signal.use === use && !signal.ok)
        expect(relay.health()).toMatchObject({ state: 'running', live: true, database: { ok: false } })
        await locker.query('commit')
        locker.release()
        await fixture.signal((signal) => signal.kind === 'database' && signal.use === use && signal.ok)
        await fixture.enqueue({ key: 'slow', payload: 'behind' })
        await fixture.when(() => fixture.delivered.includes('behind'))
        await relay.drain()
        expect(fixture.delivered.slice(1)).toEqual(['slow', 'behind'])
        expect(databaseSignals(fixture).filter((signal) => signal.startsWith(use))).toEqual([
          `${use} broken`,
          `${use} ok`,
        ])
      },
      async ({ key }) => {
        if (key !== 'slow') return undefined
        entered.open()
        await release.opened
        return undefined
      },
    )
  })

  it('inside a client of outbox.transaction returns the client to the pool with its original listeners', async () => {
    await using fixture = await outboxFixture()
    const pool = new pg.Pool({ connectionString: fixture.url, max: 1 })
    const listeners = async (): Promise<unknown> => {
      const client = await pool.connect()
      const counts = listenersOf(client)
      client.release()
      return counts
    }
    await fixture.outbox.transaction(pool, () => Promise.resolve())
    const before = await listeners()
    for (let round = 0; round < 12; round++) {
      const done = fixture.outbox.transaction(pool, async (tx) => {
        await fixture.outbox.enqueue(tx, { topic: 'orders', key: 'k', payload: round })
        if (round % 3 === 1) throw new Error('rolled back')
        if (round % 3 === 2) await tx.query(sql('select pg_terminate_backend(pg_backend_pid())'))
      })
      await (round % 3 === 0 ? done : expect(done).rejects.toThrow())
    }
    expect(await listeners()).toEqual(before)
    expect(listenersOf(pool)).toEqual(ownListeners)
    await pool.end()
    expect(await fixture.states()).toEqual({ pending: 4 })
  })
})

describe('a relay that loses its server sessions twenty times, in every combination,', () => {
  it(
    'delivers within 10 s each time, and then polls, settles and renews at its usual pace',
    () =>
      withRelay(async ({ fixture, relay, sessions, end }) => {
        const combinations = Array.from({ length: 20 }, (_, round) =>
          uses.filter((_, bit) => ((round % 15) + 1) & (1 << bit)),
        )
        for (const [round, combination] of combinations.entries()) {
          const [behind, before] = [`${String(round)}b`, `${String(round)}a`]
          await fixture.enqueue({ key: String(round % 3), payload: before })
          await end(...combination.map((use) => sessions.backend(use)))
          await fixture.enqueue(
            { key: String(round % 3), payload: behind },
            { key: 'large', payload: Buffer.alloc(9000, behind) },
          )
          const from = performance.now()
          await fixture.signal(
            () =>
              fixture.delivered.includes(behind) &&
              fixture.delivered.some((payload) => payload.startsWith(behind + behind)),
          )
          expect(performance.now() - from).toBeLessThan(10_000)
        }
        await fixture.when(() => relay.health().database.ok && relay.health().slots === 256)
        const first = fixture.delivered.filter(
          (payload, index) => fixture.delivered.indexOf(payload) === index && payload.length < 5,
        )
        for (const key of [0, 1, 2]) {
          const expected = combinations.flatMap((_, round) =>
            round % 3 === key ? [`${String(round)}a`, `${String(round)}b`] : [],
          )
          expect(first.filter((payload) => Number.parseInt(payload, 10) % 3 === key && payload !== 'x')).toEqual(
            expected,
          )
        }
        await expect.poll(() => fixture.states()).toEqual({ published: 61 })

        // After 58 finds in vain it is at its slowest, and then 20 finds long.
        const finds = (): number => sessions.sent('find')
        const last = finds()
        await fixture.when(() => finds() > last + 65)
        sessions.forget()
        const [seen, beats, at] = [finds(), sessions.sent('heartbeat'), performance.now()]
        await fixture.when(() => finds() >= seen + 20)
        const seconds = (performance.now() - at) / 1000
        expect((finds() - seen) / seconds).toBeLessThan(6)
        expect((sessions.sent('heartbeat') - beats) / seconds).toBeLessThan(1)
        for (const purpose of ['find', 'heartbeat', 'acknowledge'])
          expect(sessions.atOnce(purpose)).toBeLessThanOrEqual(1)
        await expect.poll(() => sessions.backends()).toHaveLength(4)
      }),
    120_000,
  )
})
