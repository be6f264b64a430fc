import { startPostgres, startProxy, startStandby } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { type Around, aroundStatements, purposeOf, stopAfterSave } from '../../support/around-statements.ts'
import { insert } from '../../support/outbox-database.ts'
import { pause } from '../../support/pause.ts'
import { type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'

// A standby without the last transactions takes over: their writes are lost, and their transaction ids and row ids are
// issued again.

/** No slot is gained, no lease is renewed and no sweep runs during a test. */
const still = { leaseMs: 600_000, sweepIntervalMs: 3_600_000 }

const database = 'shop'

interface FailoverFixture extends AsyncDisposable {
  readonly fixture: OutboxFixture
  /** The standby has received everything so far and receives nothing from now on. */
  cutOff(): Promise<void>
  /** The standby takes over; no other session reaches it before `write` is done. */
  failOver(write: (writer: pg.Client) => Promise<void>): Promise<void>
}

async function failoverFixture(around: Around = (_, run) => run()): Promise<FailoverFixture> {
  /** Ended from the last to the first. */
  const parts: AsyncDisposable[] = []
  async function use<P extends AsyncDisposable>(starting: Promise<P>): Promise<P> {
    const part = await starting
    parts.unshift(part)
    return part
  }
  const primary = await use(startPostgres())
  const wal = await use(startProxy(primary.port))
  const address = await use(startProxy(primary.port))
  await primary.createDatabase(database)
  const standby = await use(startStandby(primary, { via: wal.port }))
  const url = new URL(primary.url(database))
  url.port = String(address.port)
  const fixture = await use(
    outboxFixture(undefined, { alter: (client) => aroundStatements(client, around), url: url.href }),
  )

  return {
    fixture,
    async cutOff() {
      const [written] = await query(primary.url(), 'select pg_current_wal_lsn() as lsn')
      await expect
        .poll(() => query(standby.url(), 'select pg_last_wal_replay_lsn() >= $1 as has', [written?.['lsn']]), {
          timeout: 20_000,
        })
        .toEqual([{ has: true }])
      wal.refuse(true)
      wal.reset()
    },
    async failOver(write) {
      address.refuse(true)
      address.reset()
      await primary.kill()
      await standby.promote()
      await connected(standby.url(database), write)
      address.retarget(standby.port)
      address.refuse(false)
    },
    async [Symbol.asyncDispose]() {
      for (const part of parts) await part[Symbol.asyncDispose]()
    },
  }
}

async function connected<T>(url: string, use: (client: pg.Client) => Promise<T>): Promise<T> {
  const client = new pg.Client({ connectionString: url })
  client.on('error', () => undefined)
  await client.connect()
  try {
    return await use(client)
  } finally {
    await client.end()
  }
}

const query = (url: string, text: string, values: unknown[] = []): Promise<Record<string, unknown>[]> =>
  connected(url, async (client) => (await client.query<Record<string, unknown>>(text, values)).rows)

/** As rolled back transactions do. A standby skips up to 32 ids automatically. */
const skipIds = (writer: pg.Client | pg.Pool, count: number): Promise<unknown> =>
  (writer as pg.Pool).query(
    `select nextval(pg_get_serial_sequence('outbox.events', 'id')) from generate_series(1, $1::int)`,
    [count],
  )

describe('a relay that is connected to a standby without the last transactions', () => {
  it('finds events committed under reused transaction ids', async () => {
    await using failover = await failoverFixture()
    const { fixture } = failover
    await using relay = fixture.relay(still)
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    await failover.cutOff()
    for (let n = 1; n <= 20; n++) await fixture.enqueue({ payload: String(n) })
    await fixture.deliveries(20)
    await relay.drain()
    await failover.failOver(async (writer) => {
      await insert(writer, 'k', 'after')
    })
    await fixture.when(() => fixture.delivered.includes('after'))
  }, 60_000)

  it('publishes no event with the payload of the one that has its id now', async () => {
    const [loading, polling] = [pause(), pause()]
    let isLoading = false
    await using failover = await failoverFixture(async (statement, run) => {
      if (isLoading && purposeOf(statement) === 'find') await polling.stop()
      if (isLoading || purposeOf(statement) !== 'load') return run()
      isLoading = true
      await loading.stop()
      // As behind a pooler, the statement reaches the new server before any poll does.
      const connection = await failover.fixture.watched.client.connect()
      const answer = await connection.run(statement).finally(() => connection.close())
      setImmediate(polling.goOn)
      return answer
    })
    const { fixture } = failover
    await fixture.polling(still)
    await failover.cutOff()
    await fixture.enqueue({ key: 'a', payload: 'a'.repeat(5000) })
    await loading.reached
    await failover.failOver(async (writer) => {
      expect(await insert(writer, 'b', 'b'.repeat(5000))).toMatchObject({ id: '1' })
    })
    loading.goOn()
    await fixture.deliveries(1)
    expect(fixture.events.map(({ key }) => key)).toEqual(['b'])
  }, 60_000)

  it('publishes nothing while the sequence of the new server is behind its events', async () => {
    await using failover = await failoverFixture()
    const { fixture } = failover
    const relay = await fixture.polling(still)
    await failover.cutOff()
    await failover.failOver(async (writer) => {
      await writer.query(
        `insert into outbox.events (id, topic, payload) overriding system value values (500, 'orders', 'copied')`,
      )
    })
    await expect.poll(() => relay.health().database.cause).toMatchObject({ code: 'SCHEMA_CHANGED' })
    expect(fixture.delivered).toEqual([])
    await skipIds(fixture.pool, 500)
    expect(await fixture.deliveries(1)).toEqual(['copied'])
  }, 60_000)

  it('delivers events inserted under reused ids in order', async () => {
    const naming = pause()
    await using failover = await failoverFixture(stopAfterSave(naming.stop))
    const { fixture } = failover
    await using relay = fixture.relay(still)
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    await failover.cutOff()
    await skipIds(fixture.pool, 100)
    await fixture.enqueue({ payload: 'lost' })
    await naming.reached
    await failover.failOver(async (writer) => {
      const first = await insert(writer, 'k', 'first')
      await skipIds(writer, 200)
      const second = await insert(writer, 'k', 'second')
      const [lost] = fixture.events
      expect([Number(first.id), Number(second.id)]).toEqual([
        expect.toSatisfy((id: number) => id < Number(lost?.id)),
        expect.toSatisfy((id: number) => id > Number(lost?.id)),
      ])
    })
    naming.goOn()
    expect(await fixture.deliveries(3)).toEqual(['lost', 'first', 'second'])
  }, 60_000)
})

// An update stands in for the failover here. No connection breaks and no copy grows old, so only the event id can tell the events apart.
describe('a relay that has not noticed a failover', () => {
  // The first publish call needs the payload of row 1, and the same statement loads the payload of row 2 ahead.
  it.each([1, 2])(
    'gives each event its own payload if row %i has another event when the payloads are loaded',
    async (id) => {
      const loading = pause()
      const stopLoads: Around = async (statement, run) => {
        if (purposeOf(statement) === 'load') await loading.stop()
        return run()
      }
      await using fixture = await outboxFixture(undefined, { alter: (client) => aroundStatements(client, stopLoads) })
      await using relay = await fixture.limited({ copyMs: Infinity }, { ...still, batchSize: 1 })
      await fixture.signal(({ kind }) => kind === 'idle')
      await fixture.enqueue({ payload: 'a'.repeat(5000) }, { payload: 'b'.repeat(5000) })
      await loading.reached
      await fixture.pool.query('update outbox.events set event_id = gen_random_uuid(), payload = $2 where id = $1', [
        id,
        Buffer.alloc(5000, 'c'),
      ])
      loading.goOn()
      await fixture.deliveries(2)
      await relay.stop()
      const { rows } = await fixture.pool.query(
        `select event_id "eventId", convert_from(payload, 'utf8') payload from outbox.events order by id`,
      )
      expect(fixture.events.map(({ eventId }, index) => ({ eventId, payload: fixture.delivered[index] }))).toEqual(rows)
    },
  )
})
