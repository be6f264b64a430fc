import { available, startPgBouncer, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { fromPg, type SqlConnector } from '../../../src/index.ts'
import { sqlFault } from '../../../src/postgres/connection/sql-state.ts'
import { type ManyFixture, manyFixture } from '../../support/many-fixture.ts'

/** More than may start at the same time. */
const stuck = Array.from({ length: 10 }, (_, n) => `stuck_${String(n)}`)
const all = [...stuck, 'healthy']

const table = (name: string) => (schema: string) => `lock table ${schema}.${name}`
const locks = {
  events: table('events'),
  'events, against writes': table('events in share mode'),
  settings: table('settings'),
  holds: table('holds'),
  relays: table('relays'),
  slots: table('slots'),
  migrations: table('migrations'),
  'the rows of relays': (schema: string) => `select from ${schema}.relays for update`,
  'the registration': (schema: string) => `select pg_advisory_xact_lock(hashtextextended('inorder:${schema}', 8))`,
}

/**
 * These locks cause timeouts for as long as they last. The catalog names only locked tables, and a registration writes
 * `slots` in a transaction, whose tables are not known before it runs.
 */
const retriedLocks: readonly (keyof typeof locks)[] = ['slots', 'the rows of relays', 'the registration']

/** These timeouts outlast the test, so a statement that waits for a lock never makes room by giving up. */
const neverGiveUp = { leaseMs: 600_000, statementTimeoutMs: 300_000 }

type Phase = 'awake' | 'asleep' | 'starting' | 'stopping'

/** The smallest pool, which leaves one connection for all relays. */
function smallest(fixture: ManyFixture, onLockTimeout: () => void): SqlConnector {
  const [listed] = fixture.listed('any')
  if (listed === undefined) throw new Error('No outbox is listed.')
  return {
    ...listed.client,
    maxSessions: 3,
    async connect() {
      const connection = await listed.client.connect()
      return {
        ...connection,
        run: (statement) =>
          connection.run(statement).catch((error: unknown) => {
            if (sqlFault(error) === 'locked') onLockTimeout()
            throw error
          }),
      }
    },
  }
}

async function expectRoom(fixture: ManyFixture, phase: Phase, lock: keyof typeof locks): Promise<void> {
  await fixture.create(...all)
  for (const schema of all) await fixture.insert(schema, 'first')
  let lockTimeouts = 0
  const client = smallest(fixture, () => (lockTimeouts += 1))
  const idleMs = { awake: 60_000, asleep: 50, starting: 50, stopping: 1500 }[phase]
  const serve = () => fixture.serve({ outboxes: all.map((schema) => ({ client, schema })), idleMs, ...neverGiveUp })
  const relays = phase === 'starting' ? undefined : await serve()
  const running = () => Object.values(relays?.health().relays ?? {}).filter(({ state }) => state === 'running')
  if (phase !== 'starting') await fixture.when(() => fixture.delivered.length === all.length)
  if (phase === 'asleep') await expect.poll(() => relays?.health().relays).toEqual({})
  const locker = await fixture.pool.connect()
  try {
    await locker.query(`begin; ${stuck.map(locks[lock]).join('; ')}`)
    // A timeout before this point could reveal only some of the locks.
    lockTimeouts = 0
    if (phase === 'starting') await serve()
    if (phase === 'stopping') await expect.poll(running).toEqual([])
    // For longer than the interval of polls and searches.
    for (let n = 0, end = performance.now() + 600; performance.now() < end; n++) {
      await fixture.insert('healthy', String(n))
      await expect.poll(() => fixture.delivered).toContain(String(n))
    }
    // One timeout reveals all locked tables, so the outboxes do not need one each.
    if (!retriedLocks.includes(lock)) expect(lockTimeouts).toBeLessThan(stuck.length / 2)
  } finally {
    locker.release(true)
  }
  for (const schema of stuck) await fixture.insert(schema, schema)
  await fixture.when(() => stuck.every((schema) => fixture.delivered.includes(schema)))
  expect(fixture.changes.filter(({ outbox }) => outbox === 'healthy')).toEqual([])
}

describe('locked outboxes', () => {
  it.each<[Phase, keyof typeof locks]>([
    ['awake', 'events'],
    ['awake', 'holds'],
    ['asleep', 'events'],
    ['starting', 'events, against writes'],
    ['starting', 'settings'],
    ['starting', 'migrations'],
    ['starting', 'slots'],
    ['starting', 'the registration'],
    ['stopping', 'relays'],
    ['stopping', 'the rows of relays'],
  ])('leave room for a healthy one, and continue afterwards: %s, with a lock on %s', async (phase, lock) => {
    await using fixture = await manyFixture()
    await expectRoom(fixture, phase, lock)
  })

  it('are reported while they are idle, until the lock ends', async () => {
    await using fixture = await manyFixture()
    await fixture.create('idle')
    const locker = await fixture.pool.connect()
    await locker.query('begin; lock table idle.events')
    await fixture.serve({ outboxes: fixture.listed('idle') })
    await fixture.when(() => fixture.changes.length === 1)
    locker.release(true)
    await fixture.when(() => fixture.changes.length === 2)
    expect(fixture.changes).toMatchObject([{ ok: false, cause: { code: 'DATABASE_UNREACHABLE' } }, { ok: true }])
  })
})

describe('the settings of shared connections', () => {
  const changed = `select name from pg_settings where source = 'session' and name ~ 'lock_timeout|plan|seqscan|jit|parallel'`

  it('do not stay in the pool', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a')
    await fixture.insert('a', 'first')
    const relays = await fixture.serve({ outboxes: [{ client: fromPg(fixture.pool), schema: 'a' }] })
    await fixture.when(() => fixture.delivered.length === 1)
    await relays.stop()
    const answers = await Promise.all(Array.from({ length: 10 }, () => fixture.pool.query<object>(changed)))
    expect(answers.flatMap(({ rows }) => rows)).toEqual([])
  })

  describe.skipIf(!available('pgbouncer'))('behind a pooler', () => {
    it.each(['awake', 'asleep'] as const)('apply to outboxes that are %s, and to no other client', async (phase) => {
      await using server = await startPostgres()
      await using pooler = await startPgBouncer({ port: server.port, settings: { default_pool_size: '3' } })
      {
        await using fixture = await manyFixture(pooler.url('postgres'))
        await expectRoom(fixture, phase, 'events')
      }
      // Each transaction keeps one of the pooler's sessions.
      const clients = Array.from({ length: 3 }, () => new pg.Client(pooler.url('postgres')))
      const leaked: object[] = []
      for (const client of clients) {
        await client.connect()
        await client.query('begin')
        leaked.push(...(await client.query<object>(changed)).rows)
      }
      await Promise.all(clients.map((client) => client.end()))
      expect(leaked).toEqual([])
    })
  })
})
