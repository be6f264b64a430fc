import { startPostgres } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { createOutbox, fromPg } from '../../src/index.ts'
import { gate } from '../support/gate.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'

const hourMs = 3_600_000

describe('a key', () => {
  it('continues when a session deletes its event in flight', async () => {
    const [entered, release] = [gate(), gate()]
    await using fixture = await outboxFixture(async (event) => {
      if (event.headers['slow'] !== 'true') return undefined
      entered.open()
      await release.opened
      return undefined
    })
    await fixture.enqueue({ payload: 'deleted', headers: { slow: true } })
    await using relay = fixture.relay()
    await relay.start()
    await entered.opened
    await fixture.pool.query('delete from outbox.events')
    release.open()
    await fixture.enqueue({ payload: 'behind' })
    expect(await fixture.deliveries(2)).toEqual(['deleted', 'behind'])
    await relay.drain()
  })

  it('whose backlog exceeds the limit of bytes in flight delays no other', async () => {
    const release = gate()
    const entered = gate()
    await using fixture = await outboxFixture(async (event) => {
      if (event.key !== 'big') return undefined
      entered.open()
      await release.opened
      return undefined
    })
    await fixture.enqueue(...Array.from({ length: 60 }, () => ({ key: 'big', payload: Buffer.alloc(10_000, 'x') })))
    await using relay = fixture.relay({ maxInFlightBytes: 300_000, batchBytes: 20_000 })
    await relay.start()
    await entered.opened
    await fixture.enqueue({ key: 'small', payload: 'small' })
    expect(await fixture.deliveries(1)).toEqual(['small'])
    release.open()
    await fixture.deliveries(61)
  })

  it('that is slow and has a long backlog delays no other topic, and no other key of its topic', async () => {
    const release = gate()
    const entered = gate()
    await using fixture = await outboxFixture(async (event) => {
      if (event.key !== 'slow') return undefined
      entered.open()
      await release.opened
      return undefined
    })
    await fixture.enqueue(...Array.from({ length: 1000 }, () => ({ key: 'slow', payload: 'slow' })))
    await using relay = fixture.relay({ maxInFlight: 100 })
    await relay.start()
    await entered.opened
    await fixture.enqueue({ topic: 'other', key: 'a', payload: 'other topic' })
    expect(await fixture.deliveries(1)).toEqual(['other topic'])
    await fixture.enqueue({ key: 'b', payload: 'same topic' })
    expect(await fixture.deliveries(2)).toEqual(['other topic', 'same topic'])
    release.open()
  })

  it('is published within a few polls although the heads of thirty others are rejected repeatedly', async () => {
    await using fixture = await outboxFixture(({ key }) =>
      key === 'good' ? undefined : { kind: 'rejected', cause: new Error('no') },
    )
    const bad = Array.from({ length: 30 }, (_, n) => `bad-${String(n)}`)
    for (const key of bad) await fixture.enqueue(...Array.from({ length: 50 }, () => ({ key, payload: 'bad' })))
    // A poll has room for ten keys, and thirty are due all the time: the oldest first would leave no room for others.
    await using relay = fixture.relay({
      pollLimit: 10,
      maxAttempts: Infinity,
      backoffMinMs: 20,
      backoffMaxMs: 20,
    })
    await relay.start()
    await fixture.when(() => relay.counts().failedAttempts > 100)
    await fixture.enqueue({ key: 'good', payload: 'good' })
    const polls = (): number => fixture.signals.filter(({ kind }) => kind === 'found').length
    const committed = polls()
    await fixture.deliveries(1)
    expect(polls() - committed).toBeLessThanOrEqual(4)
  })

  it('with little traffic gets its turn while busy ones exceed the limit of their destination', async () => {
    let cold: number | undefined
    let hot = 0
    await using fixture = await outboxFixture((event) => {
      if (event.key === 'cold') cold = hot
      else hot += 1
      return undefined
    })
    for (let key = 0; key < 30; key++)
      await fixture.enqueue(...Array.from({ length: 400 }, () => ({ key: `hot-${String(key)}`, payload: 'h' })))
    await using relay = fixture.relay({ maxInFlight: 200, batchSize: 5 })
    await relay.start()
    await fixture.when(() => hot > 500)
    await fixture.enqueue({ key: 'cold', payload: 'cold' })
    await fixture.when(() => cold !== undefined)
    // Each hot key may have had a few turns, but by far not its whole backlog of 12,000.
    expect(cold).toBeLessThan(9000)
  })
})

describe('a relay', () => {
  it('continues whatever onSignal and onFailed throw', async () => {
    await using fixture = await outboxFixture((event) =>
      event.headers['poison'] === 'true' ? { kind: 'permanent', cause: 'no' } : undefined,
    )
    await fixture.enqueue(
      { key: 'bad', payload: 'poison', headers: { poison: true } },
      { key: 'good', payload: 'good' },
    )
    const relay = fixture.relay({
      onSignal() {
        throw new Error('a bug in an observer')
      },
      onFailed: () => Promise.reject(new Error('a bug in the pager')),
    })
    await relay.start()
    expect(await fixture.deliveries(1)).toEqual(['good'])
    expect(relay.health().observerFault).toEqual(new Error('a bug in an observer'))
    await relay.drain()
    await relay.stop()
    expect(await fixture.states()).toEqual({ held: 1, published: 1 })
  })

  it('polls only now and then for due events that are locked', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'later', delayMs: hourMs })
    await fixture.pool.query("update outbox.events set available_at = now() - interval '1 s'")
    const locker = await fixture.pool.connect()
    await locker.query('begin')
    await locker.query('select 1 from outbox.events for update')
    await using relay = fixture.relay({ pollMinMs: 200 })
    await relay.start()
    const finds = (): number => fixture.signals.filter(({ kind }) => kind === 'found').length
    const [from, at] = [finds(), performance.now()]
    await fixture.when(() => finds() >= from + 10)
    const took = performance.now() - at
    await locker.query('rollback')
    locker.release()
    // Ten finds of a relay that has nothing to do take well over a second, of one in a tight loop a few ms.
    expect(took).toBeGreaterThan(500)
    await fixture.deliveries(1)
  })

  it('gives up its other slots while one hangs, and keeps that one', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'locked' })
    const locker = await fixture.pool.connect()
    await locker.query('begin')
    await locker.query('select 1 from outbox.events for update')
    await using first = fixture.relay({ leaseMs: 3000, batchSize: 1 })
    await first.start()
    await fixture.deliveries(1)
    await using second = fixture.relay({ leaseMs: 3000 })
    await second.start()
    await fixture.when(() => second.health().slots === 128)
    await fixture.enqueue({ payload: 'behind the locked one' }, { key: 'another', payload: 'another' })
    expect((await fixture.deliveries(2)).at(-1)).toBe('another')
    await locker.query('rollback')
    locker.release()
    expect((await fixture.deliveries(3)).at(-1)).toBe('behind the locked one')
  })

  it('publishes on every server version although events are scheduled for -infinity or infinity', async () => {
    await using server = await startPostgres({ major: 14 })
    const pool = new pg.Pool({ connectionString: await server.createDatabase(), max: 20 })
    pool.on('error', () => undefined)
    const outbox = createOutbox({ client: fromPg(pool) })
    await outbox.migrate()
    await pool.query(
      "insert into outbox.events (topic, payload, status, available_at) values ('t', 'never', 'scheduled', 'infinity'), ('t', 'always', 'scheduled', '-infinity')",
    )
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 't', key: 'k', payload: Buffer.from('now') }))
    const delivered: string[] = []
    const publisher = testPublisher((run) => {
      for (const { payload } of run) delivered.push(Buffer.from(payload ?? []).toString())
      return { acknowledged: run.length }
    })
    await outbox.relay({ publisher }).drain()
    expect(delivered.sort()).toEqual(['always', 'now'])
    await outbox.close()
    await pool.end()
  })
})
