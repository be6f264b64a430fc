import { inspect } from 'node:util'
import { startPostgres, startProxy, startStandby } from '@inorder/harness'
import pg from 'pg'
import { expect, it } from 'vitest'
import { fromPg, type SqlConnection } from '../../../src/index.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

it('a relay behind a pooler that silently switches servers finds what is committed on the new server', async () => {
  await using primary = await startPostgres()
  await using wal = await startProxy(primary.port)
  const url = await primary.createDatabase('shop')
  const onPromoted: SqlConnection[] = []
  const place: { promoted?: pg.Pool } = {}
  await using fixture = await outboxFixture(undefined, {
    alter: (client) => ({
      ...client,
      async connect() {
        const connection = await client.connect()
        let now: SqlConnection | undefined
        return {
          ...connection,
          // What a pooler in transaction mode does: the session stays, and its statements go to another server.
          async run(statement) {
            if (place.promoted !== undefined && now === undefined) {
              now = await fromPg(place.promoted).connect()
              onPromoted.push(now)
            }
            return (now ?? connection).run(statement)
          },
        }
      },
    }),
    url,
  })
  await using standby = await startStandby(primary, { via: wal.port })
  const pool = new pg.Pool({ connectionString: standby.url('shop'), max: 10 })
  pool.on('error', () => undefined)
  await using relay = fixture.relay({ sweepIntervalMs: 3_600_000, leaseMs: 60_000 })
  await relay.start()
  await fixture.enqueue({ payload: 'before' })
  await fixture.deliveries(1)
  await relay.drain()
  const replayed = "select 1 from outbox.events where status = 'published'"
  await expect.poll(async () => (await pool.query(replayed)).rowCount).toBe(1)

  // What the standby never hears of: transaction ids and row ids that it is going to use again.
  wal.refuse(true)
  wal.reset()
  for (let number = 0; number < 50; number++)
    await fixture.pool.query(`select pg_current_xact_id(), nextval('outbox.events_id_seq')`)
  await fixture.enqueue({ payload: 'lost' })
  await fixture.deliveries(2)
  await relay.drain()
  const found = (from: number): Promise<unknown> =>
    fixture.signal((signal) => signal.kind === 'found' && fixture.signals.indexOf(signal) >= from)
  await found(fixture.signals.length)
  await found(fixture.signals.length)
  await standby.promote()
  await pool.query("insert into outbox.events (topic, key, payload) values ('orders', 'k', 'after')")
  place.promoted = pool
  const moved = fixture.signals.length
  // The first may have been sent to the old server still.
  await found(moved)
  await found(fixture.signals.length)
  const idle = fixture.signals.length
  await fixture.signal((signal) => signal.kind === 'idle' && fixture.signals.indexOf(signal) >= idle)
  expect(fixture.delivered).toEqual(['before', 'lost', 'after'])
  await fixture.outbox.close()
  await Promise.all(onPromoted.map((connection) => connection.close()))
  await pool.end()
}, 60_000)

it('a relay says so if a proxy sends some of its reads to a standby', async () => {
  await using primary = await startPostgres()
  let onStandby: SqlConnection | undefined
  await using fixture = await outboxFixture(undefined, {
    alter: (client) => ({
      ...client,
      async connect() {
        const connection = await client.connect()
        // Only the survey of new slots is balanced, so each session still passes the check that it can write.
        const isSurvey = (text: string): boolean => text.includes('from last_event')
        return {
          ...connection,
          run: (statement) => ((isSurvey(statement.text) && onStandby) || connection).run(statement),
        }
      },
    }),
    url: await primary.createDatabase('shop'),
  })
  await using standby = await startStandby(primary)
  const pool = new pg.Pool({ connectionString: standby.url('shop') }).on('error', () => undefined)
  const connection = (onStandby = await fromPg(pool).connect())
  await fixture.enqueue({ payload: 'waits' })
  await using relay = fixture.relay()
  await relay.start()
  await expect
    .poll(() => inspect(fixture.signals, { depth: 5 }))
    .toMatch(/answered by a replica.*a proxy balances reads/)
  onStandby = undefined
  await fixture.deliveries(1)
  await relay.stop()
  await connection.close()
  await pool.end()
})
