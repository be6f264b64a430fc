import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { type OutboxFixture, outboxFixture } from '../support/outbox-fixture.ts'

const rejected = { kind: 'rejected', cause: new Error('no') } as const

/** As an administrator sets it for a role or a database: every session of the application has it from now on. */
async function setLockTimeout(fixture: OutboxFixture, ms: number): Promise<void> {
  const administrator = new pg.Client({ connectionString: fixture.url })
  await administrator.connect()
  const { rows } = await administrator.query<{ name: string }>('select quote_ident(current_database()) as name')
  await administrator.query(`alter database ${rows[0]?.name ?? ''} set lock_timeout = ${String(ms)}`)
  await administrator.query(
    'select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()',
  )
  await administrator.end()
}

describe('with a lock timeout on the database,', () => {
  it('an outcome that meets a locked table is stored later, completely and once', async () => {
    await using fixture = await outboxFixture((event) => (event.key === 'bad' ? rejected : undefined))
    await setLockTimeout(fixture, 100)
    await fixture.enqueue(...Array.from({ length: 50 }, (_, n) => ({ key: `k${String(n)}`, payload: String(n) })), {
      key: 'bad',
      payload: 'bad',
    })
    const locker = await fixture.pool.connect()
    await locker.query('begin')
    // Keeps every writer out and lets readers in, as creating an index does.
    await locker.query('lock table outbox.events in share mode')
    await using relay = fixture.relay({ maxAttempts: 1 })
    await relay.start()
    await fixture.deliveries(50)
    expect(
      await fixture.signal((signal) => signal.kind === 'database' && signal.use === 'settle' && !signal.ok),
    ).toMatchObject({ cause: { code: '55P03' } })
    expect(relay.health().database.ok).toBe(false)
    await locker.query('commit')
    locker.release()
    await relay.drain()
    expect(fixture.delivered).toHaveLength(50)
    expect(relay.counts()).toMatchObject({ published: 50, failedAttempts: 1, failed: 1 })
    expect(relay.health().database.ok).toBe(true)
    const { rows } = await fixture.pool.query(
      'select status, attempts, count(*)::int from outbox.events group by 1, 2 order by 1',
    )
    expect(rows).toEqual([
      { status: 'held', attempts: 1, count: 1 },
      { status: 'published', attempts: 0, count: 50 },
    ])
  })

  it('a locked event delays only itself', async () => {
    await using fixture = await outboxFixture()
    await setLockTimeout(fixture, 100)
    await fixture.enqueue(...Array.from({ length: 50 }, (_, n) => ({ key: `k${String(n)}`, payload: String(n) })))
    const locker = await fixture.pool.connect()
    await locker.query('begin')
    await locker.query("select 1 from outbox.events where key = 'k7' for update")
    await using relay = fixture.relay()
    await relay.start()
    await fixture.when(() => relay.counts().published === 49)
    expect(await fixture.states()).toEqual({ pending: 1, published: 49 })
    await locker.query('rollback')
    locker.release()
    await fixture.when(() => relay.counts().published === 50)
    expect(fixture.delivered).toHaveLength(50)
    expect(fixture.signals.filter((signal) => signal.kind === 'database')).toEqual([])
  })

  it('a relay whose own row is locked renews its lease later, and recovers', async () => {
    await using fixture = await outboxFixture()
    await setLockTimeout(fixture, 100)
    await using relay = fixture.relay({ leaseMs: 3000 })
    await relay.start()
    const locker = await fixture.pool.connect()
    await locker.query('begin')
    await locker.query('select 1 from outbox.relays for update')
    expect(
      await fixture.signal((signal) => signal.kind === 'database' && signal.use === 'ownership' && !signal.ok),
    ).toMatchObject({ cause: { code: '55P03' } })
    await locker.query('rollback')
    locker.release()
    await fixture.signal((signal) => signal.kind === 'database' && signal.use === 'ownership' && signal.ok)
    await fixture.enqueue({ payload: 'x' })
    expect(await fixture.deliveries(1)).toEqual(['x'])
  })
})
