import { describe, expect, it } from 'vitest'
import { insertEvents, outboxFixture, published } from '../../support/outbox-fixture.ts'

describe('replay', () => {
  it('publishes the events of a time range again, in order, with the same ids', async () => {
    await using fixture = await outboxFixture()
    // Published the other way round, as after a requeue.
    await insertEvents(fixture.pool, 20, {
      ...published,
      published_at: `now() - n * interval '1 minute'`,
      key: `'k' || n % 2`,
    })
    const { rows } = await fixture.pool.query<{ event_id: string; payload: Buffer }>(
      'select event_id, payload from outbox.events order by id',
    )
    await using relay = await fixture.polling()
    const minutesAgo = (minutes: number): Date => new Date(Date.now() - minutes * 60_000)
    const report = await fixture.operator.replay(
      { topic: 'orders', publishedFrom: minutesAgo(15.5), publishedTo: minutesAgo(5.5) },
      { batchSize: 2 },
    )
    expect(report).toMatchObject({ matched: 10, changed: 10, laterPublished: { events: 5, keys: 2 } })
    await fixture.deliveries(10)
    await relay.drain()
    const expected = rows.slice(5, 15)
    for (const parity of ['0', '1']) {
      const mine = fixture.events.filter(({ key }) => key === `k${parity}`)
      const theirs = expected.filter((row) => Number(row.payload.toString()) % 2 === Number(parity))
      expect(mine.map(({ eventId, requeues, attempt }) => ({ eventId, requeues, attempt }))).toEqual(
        theirs.map(({ event_id }) => ({ eventId: event_id, requeues: 1, attempt: 1 })),
      )
    }
    expect(await fixture.states()).toEqual({ published: 20 })
  })

  it('ends although its events are being published again', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 60, { ...published, key: 'n::text' })
    await using relay = await fixture.polling()
    const interrupt = new AbortController()
    const first = await fixture.operator.replay(
      { topic: 'orders' },
      {
        batchSize: 4,
        signal: interrupt.signal,
        onProgress({ changed }) {
          if (changed >= 20) interrupt.abort()
        },
      },
    )
    expect(first).toMatchObject({ finished: false, changed: 20 })
    const audit = await fixture.pool.query('select distinct filter from outbox.audit where action = $1', [first.action])
    expect(audit.rows).toEqual([{ filter: { topic: 'orders', publishedTo: first.publishedTo.toISOString() } }])
    await relay.drain()
    const second = await fixture.operator.replay({ topic: 'orders', publishedTo: first.publishedTo }, { batchSize: 4 })
    expect(second).toMatchObject({ finished: true, matched: 40, changed: 40 })
    await relay.drain()
    const { rows } = await fixture.pool.query('select distinct status, requeues from outbox.events')
    expect(rows).toEqual([{ status: 'published', requeues: 1 }])
  })

  it('reports that there may be more events when it did not read all later ones', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, { ...published, key: `'first'`, published_at: `now() - interval '1 day'` })
    await insertEvents(fixture.pool, 60_000, {
      ...published,
      key: `case n when 10 then 'first' when 59999 then 'first' else 'k' || n end`,
    })
    const report = await fixture.operator.replay(
      { topic: 'orders', key: 'first', publishedTo: new Date(Date.now() - 3_600_000) },
      { dryRun: true },
    )
    expect(report).toMatchObject({ matched: 1, laterPublished: { events: 1, keys: 1, atLeast: true } })
  })
})
