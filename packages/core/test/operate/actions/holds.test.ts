import { once } from 'node:events'
import { describe, expect, it } from 'vitest'
import { gate } from '../../support/gate.ts'
import { insertEvents, outboxFixture, published } from '../../support/outbox-fixture.ts'

describe('hold and release', () => {
  it('stop a key under a running relay, and resume it immediately', async () => {
    await using fixture = await outboxFixture()
    await using _ = await fixture.polling()
    expect(await fixture.operator.pause({ topic: 'orders', key: 'k' }, { reason: 'a wrong price' })).toMatchObject({
      changed: true,
    })
    await fixture.enqueue({ payload: 'held' }, { key: 'other', payload: 'free' })
    expect(await fixture.deliveries(1)).toEqual(['free'])
    const seen = fixture.signals.length
    await fixture.signal((signal) => signal.kind === 'idle' && fixture.signals.indexOf(signal) >= seen)
    expect(fixture.delivered).toEqual(['free'])
    expect(await fixture.operator.resume({ topic: 'orders', key: 'k' })).toMatchObject({ changed: true })
    expect(await fixture.deliveries(2)).toEqual(['free', 'held'])
  })

  it('stop a lane by its number in the table', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 3, {})
    const { rows } = await fixture.pool.query<{ lane: string }>('select distinct lane from outbox.events')
    const lane = rows[0]?.lane ?? ''
    await fixture.operator.pause({ lane }, { reason: 'the test' })
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual([])
    expect(await fixture.operator.resume({ topic: 'orders', key: 'k' })).toMatchObject({ changed: true })
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['1', '2', '3'])
  })

  it('stop a topic under a running relay, and resume it with a heartbeat', async () => {
    await using fixture = await outboxFixture()
    await using _ = await fixture.polling({ leaseMs: 3000 })
    await fixture.operator.pause({ topic: 'orders' }, { reason: 'the broker is being moved' })
    await fixture.enqueue({ payload: '1' }, { payload: '2' }, { topic: 'bills', payload: 'free' })
    expect(await fixture.deliveries(1)).toEqual(['free'])
    await fixture.operator.resume({ topic: 'orders' })
    expect(await fixture.deliveries(3)).toEqual(['free', '1', '2'])
  })

  it('let events in flight be published, and none behind them', async () => {
    const [inside, leave] = [gate(), gate()]
    await using fixture = await outboxFixture(async () => {
      inside.open()
      await leave.opened
      return undefined
    })
    await fixture.enqueue({ payload: '1' }, { payload: '2' })
    await using relay = fixture.relay({ batchSize: 1, sweepIntervalMs: 3_600_000 })
    await relay.start()
    await inside.opened
    await fixture.operator.pause({ topic: 'orders', key: 'k' }, { reason: 'the test' })
    await fixture.polled()
    leave.open()
    await fixture.deliveries(1)
    await relay.drain()
    expect(fixture.delivered).toEqual(['1'])
    await fixture.operator.resume({ topic: 'orders', key: 'k' })
    expect(await fixture.deliveries(2)).toEqual(['1', '2'])
  })

  it('report when nothing changes, and keep the first reason', async () => {
    await using fixture = await outboxFixture()
    const { operator } = fixture
    expect(await operator.resume({ topic: 'orders' })).toMatchObject({ changed: false })
    expect(await operator.pause({ topic: 'orders' }, { reason: 'first', dryRun: true })).toMatchObject({
      changed: true,
    })
    expect(await operator.pause({ topic: 'orders' }, { reason: 'first' })).toMatchObject({ changed: true })
    expect(await operator.pause({ topic: 'orders' }, { reason: 'second' })).toMatchObject({ changed: false })
    expect(await operator.pause({ topic: 'orders' }, { reason: 'second', dryRun: true })).toMatchObject({
      changed: false,
    })
    expect(await operator.pause({ topic: 'orders', key: 'k' }, { reason: 'third' })).toMatchObject({ changed: true })
    const { rows } = await fixture.pool.query(
      'select topic, lane_topic, lane_key, reason, held_by from outbox.holds order by reason',
    )
    expect(rows).toEqual([
      { topic: 'orders', lane_topic: null, lane_key: null, reason: 'first', held_by: 'jane' },
      { topic: null, lane_topic: 'orders', lane_key: 'k', reason: 'third', held_by: 'jane' },
    ])
    expect(await operator.resume({ topic: 'orders' }, { dryRun: true })).toMatchObject({ changed: true })
    expect(await operator.resume({ topic: 'orders' })).toMatchObject({ changed: true })
    const audit = await fixture.pool.query('select verb, filter, detail from outbox.audit order by id')
    expect(audit.rows).toEqual([
      { verb: 'hold', filter: { topic: 'orders' }, detail: { reason: 'first' } },
      { verb: 'hold', filter: { topic: 'orders', key: 'k' }, detail: { reason: 'third' } },
      { verb: 'release', filter: { topic: 'orders' }, detail: { reason: 'first', heldBy: 'jane' } },
    ])
    expect((await fixture.pool.query('select holds_version from outbox.settings')).rows).toEqual([
      { holds_version: '3' },
    ])
  })

  it.each([
    {},
    { key: 'k' },
    { lane: '1', topic: 'orders' },
    { lane: '1', key: 'k' },
    { lane: '9223372036854775808' },
    { topic: '' },
  ])('refuse the target %o', async (target) => {
    await using fixture = await outboxFixture()
    await expect(fixture.operator.pause(target as never, { reason: 'the test' })).rejects.toMatchObject({
      code: 'OPTIONS_INVALID',
    })
    await expect(fixture.operator.resume(target as never)).rejects.toMatchObject({ code: 'OPTIONS_INVALID' })
  })

  it.each(['total', 'none'] as const)(
    'of a key come with a warning under the ordering %s, unless events choose key',
    async (ordering) => {
      await using fixture = await outboxFixture()
      await insertEvents(fixture.pool, 1, published)
      await fixture.operator.setOrdering(ordering)
      await fixture.enqueue({ topic: 'other', payload: 'keyed', ordering: 'key' })
      const pause = () => fixture.operator.pause({ topic: 'orders', key: 'k' }, { reason: 'the test' })
      const warned = once(process, 'warning')
      const { changed, warning } = await pause()
      expect([changed, warning]).toEqual([true, expect.stringContaining(`The ordering is '${ordering}'`)])
      expect(await warned).toMatchObject([{ message: warning }])
      await fixture.enqueue({ key: 'other', payload: 'keyed', ordering: 'key' })
      expect(await pause()).not.toHaveProperty('warning')
    },
  )

  it('of a key prevent a change of the ordering, which would end them', async () => {
    await using fixture = await outboxFixture()
    await fixture.operator.pause({ topic: 'orders', key: 'k' }, { reason: 'the test' })
    await expect(fixture.operator.setOrdering('total')).rejects.toThrow('keys are paused')
    expect(await fixture.operator.setOrdering('total', { force: true })).toMatchObject({ changed: true })
  })

  it('need a reason', async () => {
    await using fixture = await outboxFixture()
    await expect(fixture.operator.pause({ topic: 'orders' }, {} as never)).rejects.toMatchObject({
      problems: [{ path: 'reason' }],
    })
  })
})
