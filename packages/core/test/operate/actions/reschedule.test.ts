import { describe, expect, it } from 'vitest'
import { insertEvents, outboxFixture, published } from '../../support/outbox-fixture.ts'

const rejected = { kind: 'rejected', cause: new Error('the broker says no') } as const
const inAnHour = (): Date => new Date(Date.now() + 3_600_000)

describe('reschedule', () => {
  it('makes a scheduled event pending immediately, but only if the filter names that status', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'later', delayMs: 3_600_000 })
    await using _ = await fixture.polling()
    expect(await fixture.operator.reschedule({ topic: 'orders' }, { at: 'now' })).toMatchObject({ changed: 0 })
    const scheduled = { topic: 'orders', status: 'scheduled' } as const
    expect(await fixture.operator.reschedule(scheduled, { at: 'now' })).toMatchObject({ changed: 1 })
    expect(await fixture.deliveries(1)).toEqual(['later'])
  })

  it('retries an event immediately, and its key continues behind it', async () => {
    await using fixture = await outboxFixture((_, tries) => (tries === 1 ? rejected : undefined))
    await fixture.enqueue({ payload: '1' })
    await using _ = await fixture.polling({ backoffMinMs: 3_600_000, backoffMaxMs: 3_600_000 })
    await fixture.enqueue({ payload: '2' })
    const before = fixture.signals.length
    await fixture.operator.reschedule({ topic: 'orders' }, { at: 'now' })
    await fixture.signal(
      (signal) => signal.kind === 'settled' && signal.failedAttempts === 1 && fixture.signals.indexOf(signal) >= before,
    )
    expect(fixture.delivered).toEqual(['1'])
    await fixture.operator.reschedule({ topic: 'orders' }, { at: 'now' })
    expect(await fixture.deliveries(2)).toEqual(['1', '2'])
    const { rows } = await fixture.pool.query('select attempts from outbox.events order by id')
    expect(rows).toEqual([{ attempts: 1 }, { attempts: 1 }])
  })

  it('schedules an untried event for later, and unblocks its key', async () => {
    await using fixture = await outboxFixture()
    await fixture.operator.pause({ topic: 'orders' }, { reason: 'the test' })
    await fixture.enqueue({ payload: '1' }, { payload: '2' })
    expect(await fixture.operator.reschedule({ ids: ['1'] }, { at: inAnHour() })).toMatchObject({ changed: 1 })
    expect(await fixture.states()).toEqual({ scheduled: 1, pending: 1 })
    await fixture.operator.resume({ topic: 'orders' })
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['2'])
    await fixture.operator.reschedule({ ids: ['1'] }, { at: new Date(Date.now() - 1000) })
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['2', '1'])
  })

  it('unblocks events behind one of a paused topic, where both share a lane', async () => {
    await using fixture = await outboxFixture()
    await using _ = await fixture.polling()
    await fixture.operator.pause({ topic: 'held' }, { reason: 'the test' })
    await fixture.enqueue({ topic: 'held', ordering: 'total', payload: '1' })
    await fixture.enqueue({ topic: 'free', ordering: 'total', payload: '2' })
    const found = fixture.signals.length
    await fixture.signal((signal) => signal.kind === 'idle' && fixture.signals.indexOf(signal) >= found)
    expect(fixture.delivered).toEqual([])
    await fixture.operator.reschedule({ topic: 'held' }, { at: inAnHour() })
    expect(await fixture.deliveries(1)).toEqual(['2'])
  })

  it('blocks the key of a retrying event until the new time', async () => {
    await using fixture = await outboxFixture((_, tries) => (tries === 1 ? rejected : undefined))
    await fixture.enqueue({ payload: '1' }, { payload: '2' })
    await using relay = await fixture.polling({ backoffMinMs: 3_600_000, backoffMaxMs: 3_600_000 })
    await fixture.operator.reschedule({ ids: ['1'] }, { at: inAnHour() })
    const { rows } = await fixture.pool.query(
      'select status, attempts, available_at > now() waits from outbox.events order by id',
    )
    expect(rows).toEqual([
      { status: 'pending', attempts: 1, waits: true },
      { status: 'pending', attempts: 0, waits: null },
    ])
    await relay.drain()
    expect(fixture.delivered).toEqual([])
  })

  it('changes nothing else', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, published)
    await insertEvents(fixture.pool, 1, { status: `'failed'`, failed_at: 'now()' })
    await insertEvents(fixture.pool, 1, { status: `'held'`, failed_at: 'now()' })
    await insertEvents(fixture.pool, 1, { key: `'in line'` })
    const before = await fixture.contents()
    const ids = ['1', '2', '3', '4']
    expect(await fixture.operator.reschedule({ ids }, { at: 'now' })).toMatchObject({
      changed: 0,
      skipped: 0,
      unmatched: 4,
    })
    expect(await fixture.contents()).toEqual(before)
    await expect(fixture.operator.reschedule({ ids }, { at: 'tomorrow' } as never)).rejects.toMatchObject({
      code: 'OPTIONS_INVALID',
      problems: [{ path: 'at' }],
    })
  })
})
