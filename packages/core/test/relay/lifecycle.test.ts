import { startPostgres } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { createOutbox, fromPg } from '../../src/index.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'
import { createWatch } from '../support/watch.ts'

describe('a relay', () => {
  it('resolves stop only when nothing is in flight, and publishes nothing afterwards', async () => {
    let release: () => void = () => undefined
    const held = new Promise<void>((resolve) => (release = resolve))
    let entered: () => void = () => undefined
    const inside = new Promise<void>((resolve) => (entered = resolve))
    await using fixture = await outboxFixture(async () => {
      entered()
      await held
      return undefined
    })
    await fixture.enqueue({ payload: 'in flight' })
    const relay = fixture.relay()
    await relay.start()
    await inside
    await fixture.enqueue({ key: 'other', payload: 'too late' })
    let stopped = false
    const stopping = relay.stop().then(() => (stopped = true))
    await fixture.enqueue({ key: 'third', payload: 'too late' })
    expect(stopped).toBe(false)
    release()
    await stopping
    expect(fixture.delivered[0]).toBe('in flight')
    const atStop = fixture.delivered.length
    expect((await fixture.states())['published']).toBe(atStop)
    expect(relay.health()).toMatchObject({ state: 'stopped', lanesInFlight: 0, eventsInFlight: 0 })
    const { rows } = await fixture.pool.query(
      'select count(*)::int relays, (select count(*)::int from outbox.slots where owner is not null) owned from outbox.relays',
    )
    expect(rows).toEqual([{ relays: 0, owned: 0 }])
  })

  it('aborts running publish calls after the grace of stop', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'x' })
    let entered: () => void = () => undefined
    const inside = new Promise<void>((resolve) => (entered = resolve))
    const publisher = testPublisher(
      (_, signal) =>
        new Promise((resolve) => {
          entered()
          signal.addEventListener('abort', () => {
            resolve({ acknowledged: 0, failure: { kind: 'unknown', cause: signal.reason as unknown } })
          })
        }),
    )
    const relay = fixture.relay({ publisher })
    await relay.start()
    await inside
    await relay.stop({ graceMs: 20 })
    const { rows } = await fixture.pool.query('select status, attempts from outbox.events')
    expect(rows).toEqual([{ status: 'pending', attempts: 0 }])
  })

  it('starts once, and again after a stop', async () => {
    await using fixture = await outboxFixture()
    const relay = fixture.relay()
    await relay.start()
    await expect(relay.start()).rejects.toMatchObject({ code: 'RELAY_STATE' })
    await relay.stop()
    await relay.start()
    await fixture.enqueue({ payload: 'x' })
    expect(await fixture.deliveries(1)).toEqual(['x'])
    await relay.stop()
    await relay.stop()
  })

  it('drains due events and returns the counts, without the waiting ones', async () => {
    await using fixture = await outboxFixture((event) =>
      event.headers['poison'] === 'true' ? { kind: 'permanent', cause: 'no' } : undefined,
    )
    await fixture.enqueue(
      { payload: '1' },
      { payload: 'p', headers: { poison: true } },
      { payload: '2' },
      { key: 'later', payload: '3', delayMs: 60_000 },
    )
    expect(await fixture.relay().drain()).toMatchObject({ published: 1, failedAttempts: 1, failed: 1 })
    expect(fixture.delivered).toEqual(['1'])
  })

  it('publishes a scheduled event when its time comes', async () => {
    await using fixture = await outboxFixture()
    await using relay = fixture.relay({ sweepIntervalMs: 3_600_000 })
    await relay.start()
    // The second one takes the relay past the id of the first.
    await fixture.enqueue({ payload: 'later', delayMs: 300 }, { key: 'another', payload: 'now' })
    expect(await fixture.deliveries(2)).toEqual(['now', 'later'])
    await fixture.when(() => relay.counts().published === 2)
    const { rows } = await fixture.pool.query<{ early: boolean }>(
      "select published_at < created_at + interval '300 ms' early from outbox.events where payload = 'later'",
    )
    expect(rows[0]?.early ?? true).toBe(false)
  })

  it('loads large payloads separately, and ends a batch at a deleted row', async () => {
    await using fixture = await outboxFixture()
    const large = Buffer.alloc(300_000, 'L').toString()
    await fixture.enqueue({ payload: 'a' }, { payload: large }, { payload: 'b' })
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['a', large, 'b'])
  })

  it('is woken by outbox.transaction in its process, and by notifications from others', async () => {
    await using fixture = await outboxFixture()
    await using relay = fixture.relay({ pollMinMs: 60_000, pollMaxMs: 60_000 })
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    await fixture.enqueue({ payload: 'same process' })
    await fixture.deliveries(1)
    // A second outbox object knows nothing of this relay: only its notification can wake it.
    const other = createOutbox({ client: fromPg(fixture.pool) })
    await other.transaction(fixture.pool, (tx) =>
      other.enqueue(tx, { topic: 'orders', key: 'k', payload: Buffer.from('other process') }),
    )
    expect(await fixture.deliveries(2)).toEqual(['same process', 'other process'])
    await other.close()
  })

  it('runs at most seven statements a second while idle', async () => {
    await using fixture = await outboxFixture()
    let statements = 0
    const client = fromPg(fixture.pool)
    const counting = createOutbox({
      client: {
        ...client,
        async connect() {
          const connection = await client.connect()
          return {
            ...connection,
            run(statement) {
              statements += 1
              return connection.run(statement)
            },
          }
        },
      },
    })
    let finds = 0
    const { changed, until } = createWatch()
    const relay = counting.relay({
      publisher: testPublisher(() => ({ acknowledged: 1 })),
      onSignal(signal) {
        if (signal.kind === 'found') finds += 1
        changed()
      },
    })
    await relay.start()
    // The rhythm is at its slowest after 58 finds in vain; from then on statements are counted over 30 finds.
    await until(() => finds > 65 || undefined)
    const [from, at, seen] = [statements, performance.now(), finds]
    await until(() => finds >= seen + 30 || undefined)
    const perSecond = (statements - from) / ((performance.now() - at) / 1000)
    await counting.close()
    expect(perSecond).toBeLessThanOrEqual(7)
  })
})

describe('a database', () => {
  it('may restart under a relay: nothing is lost, and health reports the outage', async () => {
    await using server = await startPostgres()
    const pool = new pg.Pool({ connectionString: await server.createDatabase(), max: 20 })
    pool.on('error', () => undefined)
    const outbox = createOutbox({ client: fromPg(pool) })
    await outbox.migrate()
    const delivered: string[] = []
    const { changed, until } = createWatch()
    let failing: () => void = () => undefined
    const failed = new Promise<void>((resolve) => (failing = resolve))
    const relay = outbox.relay({
      leaseMs: 3000,
      publisher: testPublisher((run) => {
        for (const { payload } of run) delivered.push(Buffer.from(payload ?? []).toString())
        return { acknowledged: run.length }
      }),
      onSignal(signal) {
        if (signal.kind === 'database' && !signal.ok) failing()
        changed()
      },
    })
    await relay.start()
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 't', key: 'k', payload: Buffer.from('before') }))
    await relay.drain()
    await server.kill()
    await failed
    expect(relay.health().database.ok).toBe(false)
    await server.restart()
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 't', key: 'k', payload: Buffer.from('after') }))
    await relay.drain()
    expect(delivered).toEqual(['before', 'after'])
    // Each of the relay's sessions notices it separately.
    await until(() => relay.health().database.ok || undefined)
    await outbox.close()
    await pool.end()
  })

  it('without an outbox is refused with the fix, and so is a read-only one', async () => {
    await using fixture = await outboxFixture()
    const elsewhere = createOutbox({ client: fromPg(fixture.pool), schema: 'not there' })
    await expect(
      elsewhere.relay({ publisher: testPublisher(() => ({ acknowledged: 0 })) }).start(),
    ).rejects.toMatchObject({
      code: 'SCHEMA_MISSING',
      message: expect.stringContaining('outbox.migrate()') as unknown,
    })
    await elsewhere.close()
    const { rows } = await fixture.pool.query<{ name: string }>('select current_database() as name')
    await fixture.pool.query(`alter database "${rows[0]?.name ?? ''}" set default_transaction_read_only = on`)
    const readOnly = new pg.Pool({ connectionString: fixture.url })
    const outbox = createOutbox({ client: fromPg(readOnly) })
    await expect(outbox.relay({ publisher: testPublisher(() => ({ acknowledged: 0 })) }).start()).rejects.toMatchObject(
      { code: 'DATABASE_UNREACHABLE' },
    )
    await outbox.close()
    await readOnly.end()
  })

  it('refuses a relay with wrong options, with every problem in one error', async () => {
    await using fixture = await outboxFixture()
    const wrong = { pollMinMs: 0, batchSize: 101, onExhausted: 'stop', leaseMS: 5, backoffMinMs: 10, backoffMaxMs: 5 }
    expect(() => fixture.relay(wrong as never)).toThrow(
      expect.objectContaining({
        code: 'OPTIONS_INVALID',
        problems: expect.arrayContaining(
          ['pollMinMs', 'batchSize', 'onExhausted', 'leaseMS', 'backoffMaxMs'].map(
            (path) => expect.objectContaining({ path }) as unknown,
          ),
        ) as unknown,
      }) as never,
    )
  })
})
