import type pg from 'pg'
import { describe, expect, it } from 'vitest'
import { gate } from '../../support/gate.ts'
import { failed, insertEvents, outboxFixture, published } from '../../support/outbox-fixture.ts'

/** The plan that is taken where any index will do. */
async function explain(pool: pg.Pool, statement: string): Promise<{ text: string }> {
  const client = await pool.connect()
  await client.query('begin')
  await client.query('set local enable_seqscan = off')
  const { rows } = await client.query<{ 'QUERY PLAN': string }>(`explain ${statement}`)
  await client.query('rollback')
  client.release()
  return { text: rows.map((row) => row['QUERY PLAN']).join('\n') }
}

const rejected = { kind: 'rejected', cause: new Error('the broker says no') } as const
const unknown = { kind: 'unknown', cause: new Error('the broker did not answer') } as const
const pausing = { backoffMinMs: 3_600_000, backoffMaxMs: 3_600_000 }

describe('discard', () => {
  it("of a blocked key's head unblocks the key immediately", async () => {
    await using fixture = await outboxFixture((event) => (event.id === '1' ? rejected : undefined))
    await fixture.enqueue({ payload: 'poison' }, { payload: '2' }, { payload: '3' })
    await using _ = await fixture.polling({ backoffMinMs: 3_600_000 })
    expect(fixture.delivered).toEqual([])
    expect(await fixture.operator.discard({ ids: ['1'] })).toMatchObject({ matched: 1, changed: 1, skipped: 0 })
    expect(await fixture.deliveries(2)).toEqual(['2', '3'])
  })

  it.each(['unknown', 'transient'] as const)(
    'of a head that waits in memory after an outcome %s unblocks the key immediately',
    async (kind) => {
      await using fixture = await outboxFixture((event) =>
        event.id === '1' ? { kind, cause: new Error('not yet'), retryAfterMs: 3_600_000 } : undefined,
      )
      await fixture.enqueue({ payload: 'poison' }, { payload: '2' }, { payload: '3' })
      await using relay = fixture.relay({ sweepIntervalMs: 3_600_000 })
      await relay.start()
      await fixture.signal((signal) => signal.kind === 'published' && signal.failure?.kind === kind)
      expect(await fixture.operator.discard({ ids: ['1'] })).toMatchObject({ changed: 1 })
      expect(await fixture.deliveries(2)).toEqual(['2', '3'])
    },
  )

  it('of a held event unblocks its key immediately', async () => {
    await using fixture = await outboxFixture((event) => (event.id === '1' ? rejected : undefined))
    await fixture.enqueue({ payload: 'poison' }, { payload: '2' })
    await using _ = await fixture.polling({ maxAttempts: 1, onExhausted: 'block' })
    await fixture.operator.discard({ status: 'held' })
    expect(await fixture.deliveries(1)).toEqual(['2'])
  })

  it('unblocks a key whose next event is locked, as soon as the lock is released', async () => {
    await using fixture = await outboxFixture((event) => (event.id === '1' ? rejected : undefined))
    await fixture.enqueue({ payload: 'poison' }, { payload: '2' }, { payload: '3' })
    await using _ = await fixture.polling({ backoffMinMs: 3_600_000 })
    const person = await fixture.pool.connect()
    await person.query('begin')
    await person.query('select 1 from outbox.events where id = 2 for update')
    // The third event is stamped in place of the second, and names their key as well.
    await fixture.operator.discard({ ids: ['1'] })
    expect(await fixture.deliveries(2)).toEqual(['2', '3'])
    await person.query('rollback')
    person.release()
  })

  it('of an event in flight leaves its key running, and the event may still arrive once', async () => {
    const [inside, leave] = [gate(), gate()]
    await using fixture = await outboxFixture(async (event) => {
      if (event.id !== '1') return undefined
      inside.open()
      await leave.opened
      return undefined
    })
    await fixture.enqueue({ payload: '1' }, { payload: '2' })
    await using relay = fixture.relay({ sweepIntervalMs: 3_600_000, batchSize: 1 })
    await relay.start()
    await inside.opened
    expect(await fixture.operator.discard({ ids: ['1'] })).toMatchObject({ changed: 1 })
    leave.open()
    expect(await fixture.deliveries(2)).toEqual(['1', '2'])
    await relay.drain()
    expect(fixture.delivered).toEqual(['1', '2'])
    expect(await fixture.states()).toEqual({ published: 1 })
  })

  it('of an event that the broker is rejecting leaves its key running', async () => {
    const [inside, leave] = [gate(), gate()]
    await using fixture = await outboxFixture(async (event) => {
      if (event.id !== '1') return undefined
      inside.open()
      await leave.opened
      return rejected
    })
    await fixture.enqueue({ payload: '1' }, { payload: '2' })
    await using relay = fixture.relay({ sweepIntervalMs: 3_600_000, backoffMinMs: 3_600_000 })
    await relay.start()
    await inside.opened
    await fixture.operator.discard({ ids: ['1'] })
    leave.open()
    expect(await fixture.deliveries(1)).toEqual(['2'])
    await relay.drain()
    expect((await fixture.pool.query('select 1 from outbox.failures')).rowCount).toBe(0)
  })

  it('of an event whose outcome becomes unknown unblocks its key immediately', async () => {
    const [inside, leave] = [gate(), gate()]
    await using fixture = await outboxFixture(async (event) => {
      if (event.id !== '1') return undefined
      inside.open()
      await leave.opened
      return unknown
    })
    await fixture.enqueue({ payload: '1' }, { payload: '2' })
    await using relay = fixture.relay({ sweepIntervalMs: 3_600_000, ...pausing })
    await relay.start()
    await inside.opened
    const before = fixture.signals.length
    await fixture.operator.discard({ ids: ['1'] })
    // The relay learns of the discard while the outcome is still in flight.
    await fixture.signal(
      (signal) => signal.kind === 'found' && signal.lanes > 0 && fixture.signals.indexOf(signal) >= before,
    )
    leave.open()
    expect(await fixture.deliveries(1)).toEqual(['2'])
  })

  it('reports how many events it unblocked, without the discarded ones', async () => {
    await using fixture = await outboxFixture()
    const tried = { attempts: '1', available_at: `now() + interval '1 hour'` }
    await insertEvents(fixture.pool, 1, { ...failed, status: `'held'`, key: `'a'` })
    await insertEvents(fixture.pool, 4, { key: `'a'` })
    await insertEvents(fixture.pool, 1, { ...tried, key: `'b'` })
    await insertEvents(fixture.pool, 2, { key: `'b'` })
    await insertEvents(fixture.pool, 1, { ...failed, key: `'c'` })
    await insertEvents(fixture.pool, 1, { key: `'c'` })
    const released = async (...ids: string[]): Promise<unknown> =>
      (await fixture.operator.discard({ ids }, { dryRun: true })).released
    expect(await released('1')).toEqual({ events: 4, keys: 1, atLeast: false })
    expect(await released('1', '3', '6', '9')).toEqual({ events: 5, keys: 2, atLeast: false })
    // An event that blocks nothing unblocks nothing.
    expect(await released('2', '9')).toEqual({ events: 0, keys: 0, atLeast: false })
  })

  it('deletes unpublished events with their failures, and keeps their ids in the audit log', async () => {
    await using fixture = await outboxFixture()
    const ids = [
      ...(await insertEvents(fixture.pool, 2, failed)),
      ...(await insertEvents(fixture.pool, 1, { ...failed, status: `'held'`, key: `'h'` })),
      ...(await insertEvents(fixture.pool, 1, { status: `'scheduled'`, available_at: `now() + interval '1 hour'` })),
      ...(await insertEvents(fixture.pool, 1, {})),
    ]
    const [kept = ''] = await insertEvents(fixture.pool, 1, published)
    await fixture.pool.query(
      `insert into outbox.failures (event, at, requeues, attempt, relay, outcome, error) select id, now(), 0, 1, 'r', 'rejected', 'no' from outbox.events`,
    )
    const { rows } = await fixture.pool.query<{ event_id: string }>(
      'select event_id from outbox.events where id <> $1 order by id',
      [kept],
    )
    const report = await fixture.operator.discard({ ids: [...ids, kept] })
    expect(report).toMatchObject({ matched: 5, changed: 5, unmatched: 1 })
    expect(await fixture.states()).toEqual({ published: 1 })
    expect((await fixture.pool.query('select event from outbox.failures')).rows).toEqual([{ event: kept }])
    const audit = await fixture.pool.query(
      'select actor, verb, affected, filter, detail from outbox.audit where action = $1',
      [report.action],
    )
    expect(audit.rows).toEqual([
      {
        actor: 'jane',
        verb: 'discard',
        affected: '5',
        filter: { ids: [...ids, kept] },
        detail: {
          ids,
          eventIds: rows.map(({ event_id }) => event_id),
          events: ids.map(() => ({ topic: 'orders', key: expect.any(String) as string, type: null })),
        },
      },
    ])
  })

  it('lists ids in the audit log in numeric order, also those too large for a double', async () => {
    await using fixture = await outboxFixture()
    const ids = ['9', '10', '11', '99', '100', '101', '9007199254740992', '9007199254740993', '9007199254740994']
    await fixture.pool.query(
      `insert into outbox.events (id, topic, key, status) overriding system value select id, 'orders', 'k', 'failed' from unnest($1::bigint[]) id`,
      [[...ids].reverse()],
    )
    await fixture.operator.discard({ status: 'failed', topic: 'orders' })
    const { rows } = await fixture.pool.query<{ ids: string[] }>(
      `select detail -> 'ids' ids from outbox.audit where verb = 'discard'`,
    )
    expect(rows.map((row) => row.ids)).toEqual([ids])
  })

  it('can be looked up by event id, through an index', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 5000, failed)
    const { rows } = await fixture.pool.query<{ event_id: string }>(
      'select event_id from outbox.events where id = 4321',
    )
    await fixture.operator.discard({ status: 'failed' })
    await fixture.pool.query('analyze outbox.audit')
    const where = `verb = 'discard' and detail @> jsonb_build_object('eventIds', jsonb_build_array($1::text))`
    const found = await fixture.pool.query(
      `select detail -> 'ids' @> '["4321"]' there from outbox.audit where ${where}`,
      [rows[0]?.event_id],
    )
    expect(found.rows).toEqual([{ there: true }])
    const { text } = await explain(fixture.pool, `select 1 from outbox.audit where ${where.replace('$1', `'x'`)}`)
    expect(text).toContain('discarded')
  })

  it('needs explicit states, unless the filter names events', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, failed)
    await expect(fixture.operator.discard({ topic: 'orders' })).rejects.toMatchObject({
      code: 'OPTIONS_INVALID',
      problems: [{ path: 'filter.status' }],
    })
    expect(await fixture.operator.discard({ topic: 'orders', status: ['pending', 'failed'] })).toMatchObject({
      changed: 1,
    })
  })
})
