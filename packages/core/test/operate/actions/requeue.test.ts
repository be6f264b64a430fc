import { describe, expect, it } from 'vitest'
import { failed, insertEvents, outboxFixture, published } from '../../support/outbox-fixture.ts'

const rejected = { kind: 'rejected', cause: new Error('the broker says no') } as const

describe('requeue', () => {
  it('publishes a failed event before later events that are still pending', async () => {
    await using fixture = await outboxFixture((_, tries) =>
      tries === 1 && fixture.delivered.length === 0 ? rejected : undefined,
    )
    await fixture.enqueue({ payload: '1' })
    await using _ = await fixture.polling({ maxAttempts: 1 })
    await fixture.signal(({ kind }) => kind === 'failed')
    await fixture.operator.pause({ topic: 'orders', key: 'k' }, { reason: 'the test' })
    await fixture.enqueue({ payload: '2' }, { payload: '3' })
    expect(await fixture.operator.requeue({ topic: 'orders', key: 'k' })).toMatchObject({ matched: 1, changed: 1 })
    await fixture.operator.resume({ topic: 'orders', key: 'k' })
    expect(await fixture.deliveries(3)).toEqual(['1', '2', '3'])
  })

  it('publishes the failed events of a key in order, and names the events published before them', async () => {
    await using fixture = await outboxFixture()
    const given = 'n in (1, 2, 4)'
    await insertEvents(fixture.pool, 5, {
      status: `case when ${given} then 'failed' else 'published' end`,
      failed_at: `case when ${given} then now() - n * interval '1 s' end`,
      published_at: `case when ${given} then null else now() end`,
    })
    const expected = {
      matched: 3,
      changed: 3,
      laterPublished: { events: 2, keys: 1, atLeast: false, examples: [{ topic: 'orders', key: 'k', events: 2 }] },
    }
    const late = { onlyInOrder: false }
    expect(await fixture.operator.requeue({ status: 'failed' }, { ...late, dryRun: true })).toMatchObject(expected)
    await using relay = fixture.relay()
    await relay.start()
    expect(await fixture.operator.requeue({ status: 'failed' }, late)).toMatchObject(expected)
    expect(await fixture.deliveries(3)).toEqual(['1', '2', '4'])
  })

  it('leaves out keys of which a later event is published', async () => {
    await using fixture = await outboxFixture()
    const isFailed = 'n % 10 < 2'
    await insertEvents(fixture.pool, 59, {
      key: `'k' || n / 10`,
      status: `case when ${isFailed} then 'failed' else 'published' end`,
      failed_at: `case when ${isFailed} then now() end`,
      published_at: `case when ${isFailed} then null else now() end`,
    })
    await fixture.pool.query(`delete from outbox.events where key in ('k3', 'k4', 'k5') and status = 'published'`)
    const options = {}
    expect(await fixture.operator.requeue({ status: 'failed' }, { ...options, dryRun: true })).toMatchObject({
      matched: 6,
      leftOut: 5,
    })
    expect(await fixture.operator.requeue({ status: 'failed' }, options)).toMatchObject({ changed: 6, leftOut: 5 })
    const { rows } = await fixture.pool.query<{ key: string }>(
      `select distinct key from outbox.events where status = 'pending' order by key`,
    )
    expect(rows.map(({ key }) => key)).toEqual(['k3', 'k4', 'k5'])
  })

  it('publishes a whole key in order although it failed in another one, a few events at a time', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 100, { ...failed, failed_at: `now() - (n * 37 % 100) * interval '1 s'` })
    await using _ = await fixture.polling()
    expect(await fixture.operator.requeue({ key: 'k' }, { batchSize: 3 })).toMatchObject({ changed: 100, skipped: 0 })
    expect(await fixture.deliveries(100)).toEqual(Array.from({ length: 100 }, (__, n) => String(n + 1)))
  })

  it('unblocks a held key in order', async () => {
    await using fixture = await outboxFixture((_, tries) => (tries === 1 ? rejected : undefined))
    await fixture.enqueue({ payload: '1' }, { payload: '2' }, { payload: '3' })
    await using _ = await fixture.polling({ maxAttempts: 1, onExhausted: 'block', backoffMinMs: 0 })
    await fixture.signal(({ kind }) => kind === 'failed')
    expect(await fixture.states()).toEqual({ held: 1, pending: 2 })
    await fixture.operator.requeue({ status: 'held' })
    await fixture.signal((signal) => signal.kind === 'failed' && signal.event.id === '2')
    await fixture.operator.requeue({ status: 'held' })
    await fixture.signal((signal) => signal.kind === 'failed' && signal.event.id === '3')
    await fixture.operator.requeue({ topic: 'orders' })
    expect(await fixture.deliveries(3)).toEqual(['1', '2', '3'])
  })

  it('changes an event once, and ignores events in other states', async () => {
    await using fixture = await outboxFixture()
    const [gone = ''] = await insertEvents(fixture.pool, 1, failed)
    const others = [
      ...(await insertEvents(fixture.pool, 1, { ...published, key: `'p'` })),
      ...(await insertEvents(fixture.pool, 1, {
        attempts: '1',
        available_at: `now() + interval '1 hour'`,
        key: `'w'`,
      })),
      '9007199254740993',
    ]
    const ids = [gone, ...others, gone]
    expect(await fixture.operator.requeue({ ids })).toMatchObject({ matched: 1, changed: 1, skipped: 0, unmatched: 3 })
    expect(await fixture.operator.requeue({ ids })).toMatchObject({ matched: 0, changed: 0, skipped: 0, unmatched: 4 })
    await using relay = fixture.relay()
    await relay.drain()
    expect(fixture.events.map(({ id, attempt, requeues }) => ({ id, attempt, requeues }))).toEqual([
      { id: gone, attempt: 1, requeues: 1 },
    ])
  })

  it('accepts a row id too large for a double', async () => {
    await using fixture = await outboxFixture()
    await fixture.pool.query('alter sequence outbox.events_id_seq restart with 9007199254740992')
    await insertEvents(fixture.pool, 3, failed)
    expect(await fixture.operator.requeue({ ids: ['9007199254740993'] })).toMatchObject({ changed: 1 })
    const { rows } = await fixture.pool.query(`select id from outbox.events where status = 'pending'`)
    expect(rows).toEqual([{ id: '9007199254740993' }])
  })

  it('resets the attempts and keeps the history', async () => {
    await using fixture = await outboxFixture(() => rejected)
    await fixture.enqueue({ payload: 'x' })
    await using _ = await fixture.polling({ maxAttempts: 2, backoffMinMs: 0 })
    await fixture.signal(({ kind }) => kind === 'failed')
    const before = fixture.signals.length
    const { rows } = await fixture.pool.query<{ event_id: string; last_error: string }>(
      'select event_id, last_error from outbox.events',
    )
    const [event] = rows
    expect(await fixture.operator.requeue({ eventIds: [event?.event_id ?? ''] })).toMatchObject({ changed: 1 })
    await fixture.signal((signal) => signal.kind === 'failed' && fixture.signals.indexOf(signal) >= before)
    const history = await fixture.pool.query('select requeues, attempt from outbox.failures order by at')
    expect(history.rows).toEqual([
      { requeues: 0, attempt: 1 },
      { requeues: 0, attempt: 2 },
      { requeues: 1, attempt: 1 },
      { requeues: 1, attempt: 2 },
    ])
    const again = await fixture.pool.query(
      'select event_id, status, attempts, requeues, failed_at is not null failed from outbox.events',
    )
    expect(again.rows).toEqual([{ event_id: event?.event_id, status: 'held', attempts: 2, requeues: 1, failed: true }])
  })

  it('skips locked rows, and the events behind them in their key', async () => {
    await using fixture = await outboxFixture()
    const [, second = '', third = ''] = await insertEvents(fixture.pool, 3, failed)
    await insertEvents(fixture.pool, 1, { ...failed, key: `'other'`, payload: `'other'` })
    const person = await fixture.pool.connect()
    await person.query('begin')
    await person.query('select 1 from outbox.events where id = $1 for update', [second])
    // One at a time, so that the third is in its own batch.
    expect(await fixture.operator.requeue({ topic: 'orders' }, { batchSize: 1 })).toMatchObject({
      matched: 4,
      changed: 2,
      skipped: 2,
      unmatched: 0,
    })
    await fixture.relay().drain()
    expect([...fixture.delivered].sort()).toEqual(['1', 'other'])
    await person.query('rollback')
    person.release()
    const { rows } = await fixture.pool.query(`select id from outbox.events where status = 'failed' order by id`)
    expect(rows).toEqual([{ id: second }, { id: third }])
    expect(await fixture.operator.requeue({ topic: 'orders' })).toMatchObject({ changed: 2, skipped: 0 })
    await fixture.relay().drain()
    expect(fixture.delivered.slice(2)).toEqual(['2', '3'])
  })

  it('stops between two transactions when interrupted, and continues when called again', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 50, failed)
    const interrupt = new AbortController()
    const report = await fixture.operator.requeue(
      { topic: 'orders' },
      {
        batchSize: 10,
        signal: interrupt.signal,
        onProgress({ changed }) {
          if (changed === 20) interrupt.abort()
        },
      },
    )
    expect(report).toMatchObject({ finished: false, matched: 50, changed: 20, unmatched: 0 })
    const audit = await fixture.pool.query('select sum(affected)::int done from outbox.audit where action = $1', [
      report.action,
    ])
    expect(audit.rows).toEqual([{ done: 20 }])
    expect(await fixture.operator.requeue({ topic: 'orders' })).toMatchObject({
      finished: true,
      matched: 30,
      changed: 30,
    })
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(Array.from({ length: 50 }, (_, n) => String(n + 1)))
  })

  it('does not requeue an event twice that fails again immediately', async () => {
    await using fixture = await outboxFixture(() => ({ kind: 'permanent', cause: 'never' }))
    await insertEvents(fixture.pool, 40, { ...failed, key: `n::text` })
    await using _ = await fixture.polling()
    expect(await fixture.operator.requeue({ status: 'failed' }, { batchSize: 2 })).toMatchObject({
      matched: 40,
      changed: 40,
    })
    const { rows } = await fixture.pool.query('select distinct requeues from outbox.events')
    expect(rows).toEqual([{ requeues: 1 }])
  })
})

describe('a requeue after a job has deleted published events with SQL', () => {
  const hoursAgo = (hours: number): string => `now() - interval '${hours} hours'`
  const oldFailed = { ...failed, created_at: hoursAgo(5) }
  const oldPublished = { ...published, created_at: hoursAgo(4), published_at: hoursAgo(4) }
  const job = `delete from outbox.events where status = 'published' and published_at < ${hoursAgo(1)}`

  it.each([
    ['no published event', 0],
    ['newer published events', 2],
  ])('leaves out a failed event whose successor is gone, if the job has left %s', async (_, left) => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, oldFailed)
    await insertEvents(fixture.pool, 1, oldPublished)
    await insertEvents(fixture.pool, left, { ...published, key: `'other'` })
    await fixture.pool.query(job)
    expect(await fixture.operator.requeue({ topic: 'orders' })).toMatchObject({ changed: 0, leftOut: 1, unproved: 1 })
    expect(await fixture.operator.requeue({ topic: 'orders' }, { onlyInOrder: false })).toMatchObject({
      changed: 1,
      laterPublished: { mayHaveExpired: true },
    })
  })

  it('takes a held event, and the failed events behind which nothing was deleted', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, { ...oldFailed, key: `'held'`, status: `'held'` })
    await insertEvents(fixture.pool, 1, oldFailed)
    await insertEvents(fixture.pool, 1, oldPublished)
    await insertEvents(fixture.pool, 1, { ...oldFailed, key: `'behind the gap'` })
    await insertEvents(fixture.pool, 1, { ...published, key: `'other'` })
    await insertEvents(fixture.pool, 1, { ...failed, key: `'new'` })
    await fixture.pool.query(`${job}; select nextval('outbox.events_id_seq')`)
    expect(await fixture.operator.requeue({ topic: 'orders' })).toMatchObject({ changed: 3, unproved: 1 })
    expect((await fixture.pool.query(`select id from outbox.events where status = 'failed'`)).rows).toEqual([
      { id: '2' },
    ])
  })
})

it('a requeue takes the failed events of a new outbox that has published nothing, however long its backlog is', async () => {
  await using fixture = await outboxFixture()
  await insertEvents(fixture.pool, 1, failed)
  await insertEvents(fixture.pool, 10_001, { key: 'null' })
  expect(await fixture.operator.requeue({ topic: 'orders' })).toMatchObject({ changed: 1, leftOut: 0 })
})
