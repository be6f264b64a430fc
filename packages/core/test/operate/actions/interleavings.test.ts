import { describe, expect, it } from 'vitest'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { aroundStatements } from '../../support/around-statements.ts'
import { gate } from '../../support/gate.ts'
import { failed, insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'
import { lockedRow, lookedAgain, stopAtAudit } from '../../support/stopped-verb.ts'

// What happens in the middle of a verb.

const rejected = { kind: 'rejected', cause: new Error('the broker says no') } as const
const slow = { backoffMinMs: 3_600_000, backoffMaxMs: 3_600_000 }

describe('an event that commits while its key is being unblocked is published,', () => {
  it('when the head is discarded', async () => {
    await using fixture = await outboxFixture((event) => (event.id === '1' ? rejected : undefined))
    await fixture.enqueue({ payload: 'poison' })
    await using _ = await fixture.polling(slow)
    const audit = await stopAtAudit(fixture)
    const discarding = fixture.operator.discard({ ids: ['1'] })
    await audit.reached()
    await fixture.enqueue({ payload: '2' })
    await lookedAgain(fixture)
    expect(fixture.delivered).toEqual([])
    await audit.letGo()
    expect(await discarding).toMatchObject({ changed: 1 })
    expect(await fixture.deliveries(1)).toEqual(['2'])
  })

  it('when a key is released', async () => {
    await using fixture = await outboxFixture()
    await using _ = await fixture.polling()
    await fixture.operator.pause({ topic: 'orders', key: 'k' }, { reason: 'the test' })
    const audit = await stopAtAudit(fixture)
    const releasing = fixture.operator.resume({ topic: 'orders', key: 'k' })
    await audit.reached()
    await fixture.enqueue({ payload: '1' })
    await lookedAgain(fixture)
    expect(fixture.delivered).toEqual([])
    await audit.letGo()
    await releasing
    expect(await fixture.deliveries(1)).toEqual(['1'])
  })

  it('when a topic is released', async () => {
    await using fixture = await outboxFixture()
    await using _ = await fixture.polling({ leaseMs: 3000 })
    await fixture.operator.pause({ topic: 'orders' }, { reason: 'the test' })
    const audit = await stopAtAudit(fixture)
    const releasing = fixture.operator.resume({ topic: 'orders' })
    await audit.reached()
    await fixture.enqueue({ payload: '1' }, { payload: '2' })
    await lookedAgain(fixture)
    expect(fixture.delivered).toEqual([])
    await audit.letGo()
    await releasing
    expect(await fixture.deliveries(2)).toEqual(['1', '2'])
  })

  it('when an untried event of a paused topic leaves a lane that two topics share', async () => {
    await using fixture = await outboxFixture()
    await using _ = await fixture.polling()
    await fixture.operator.pause({ topic: 'held' }, { reason: 'the test' })
    await fixture.enqueue({ topic: 'held', ordering: 'total', payload: '1' })
    const audit = await stopAtAudit(fixture)
    const rescheduling = fixture.operator.reschedule({ topic: 'held' }, { at: new Date(Date.now() + 3_600_000) })
    await audit.reached()
    await fixture.enqueue({ topic: 'free', ordering: 'total', payload: '2' })
    await lookedAgain(fixture)
    await audit.letGo()
    await rescheduling
    expect(await fixture.deliveries(1)).toEqual(['2'])
  })
})

describe('a relay and an operator that act on the same event', () => {
  it('may acknowledge and discard it: the key continues', async () => {
    const [inside, leave] = [gate(), gate()]
    await using fixture = await outboxFixture(async (event) => {
      if (event.id !== '1') return undefined
      inside.open()
      await leave.opened
      return undefined
    })
    await fixture.enqueue({ payload: '1' }, { payload: '2' }, { payload: '3' })
    await using relay = fixture.relay({ sweepIntervalMs: 3_600_000 })
    await relay.start()
    await inside.opened
    const audit = await stopAtAudit(fixture)
    const discarding = fixture.operator.discard({ ids: ['1'] })
    await audit.reached()
    leave.open()
    await fixture.deliveries(3)
    await fixture.signal(({ kind }) => kind === 'settled')
    await audit.letGo()
    expect(await discarding).toMatchObject({ changed: 1 })
    await relay.drain()
    expect(fixture.delivered).toEqual(['1', '2', '3'])
    expect(await fixture.states()).toEqual({ published: 2 })
  })

  it('may settle it first: it is not discarded, and the report shows that', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 2, {})
    const settling = await lockedRow(fixture.pool, '1')
    await settling.query(`update outbox.events set status = 'published', published_at = clock_timestamp() where id = 1`)
    let looks = 0
    const client = aroundStatements(fromPg(fixture.pool), async ({ text }, run) => {
      const verb = text.includes('delete from')
      if (verb && looks === 1) await settling.query('commit')
      if (verb) looks += 1
      return run()
    })
    await using outbox = createOutbox({ client })
    const operator = outbox.operator({ actor: 'jane' })
    expect(await operator.discard({ ids: ['1', '2'] })).toMatchObject({
      matched: 2,
      changed: 1,
      skipped: 0,
      unmatched: 1,
    })
    settling.release()
    expect(looks).toBe(2)
    expect(await fixture.states()).toEqual({ published: 1 })
    const { rows } = await fixture.pool.query('select detail -> $1 ids from outbox.audit', ['ids'])
    expect(rows).toEqual([{ ids: ['2'] }])
  })

  it('may acknowledge it after the requeue: it is published again', async () => {
    const [inside, leave] = [gate(), gate()]
    await using fixture = await outboxFixture(async (event) => {
      if (event.requeues > 0) return undefined
      inside.open()
      await leave.opened
      return undefined
    })
    await fixture.enqueue({ payload: '1' })
    await using relay = fixture.relay({ sweepIntervalMs: 3_600_000 })
    await relay.start()
    await inside.opened
    // As a relay does that took the slot over while this one was stalled.
    await fixture.pool.query(`update outbox.events set status = 'failed', attempts = 10, failed_at = now()`)
    await fixture.operator.requeue({ ids: ['1'] })
    leave.open()
    await fixture.deliveries(2)
    await relay.drain()
    expect(fixture.events.map(({ requeues }) => requeues)).toEqual([0, 1])
    const { rows } = await fixture.pool.query('select status, attempts, requeues from outbox.events')
    expect(rows).toEqual([{ status: 'published', attempts: 0, requeues: 1 }])
  })

  it('may publish it during a reschedule: it arrives, and again at its new time', async () => {
    const [inside, leave] = [gate(), gate()]
    await using fixture = await outboxFixture(async (_, tries) => {
      inside.open()
      if (tries === 1) await leave.opened
      return undefined
    })
    await fixture.enqueue({ payload: '1' })
    await using relay = fixture.relay({ sweepIntervalMs: 3_600_000 })
    await relay.start()
    await inside.opened
    await fixture.operator.reschedule({ ids: ['1'] }, { at: new Date(Date.now() + 3_600_000) })
    leave.open()
    await fixture.deliveries(1)
    await relay.drain()
    expect(await fixture.states()).toEqual({ scheduled: 1 })
    await fixture.operator.reschedule({ ids: ['1'] }, { at: 'now' })
    await fixture.deliveries(2)
    await relay.drain()
    expect(await fixture.states()).toEqual({ published: 1 })
  })

  it('may make it pending at the same time: it is published once', async () => {
    await using fixture = await outboxFixture()
    await using relay = await fixture.polling()
    for (let round = 1; round <= 10; round++) {
      await fixture.enqueue({ key: String(round), payload: String(round), delayMs: 20 })
      await fixture.operator.reschedule({ topic: 'orders' }, { at: 'now' })
    }
    await fixture.deliveries(10)
    await relay.drain()
    expect(new Set(fixture.delivered).size).toBe(10)
    expect(fixture.delivered).toHaveLength(10)
  })
})

describe('a row that is locked briefly', () => {
  it('is read by a second poll, in order', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 6, failed)
    const person = await lockedRow(fixture.pool, '1')
    let looks = 0
    const client = aroundStatements(fromPg(fixture.pool), async ({ text }, run) => {
      const verb = text.includes("status = 'pending', attempts = 0")
      if (verb && looks === 3) await person.query('rollback')
      if (verb) looks += 1
      return run()
    })
    await using outbox = createOutbox({ client })
    const operator = outbox.operator({ actor: 'jane' })
    const report = await operator.requeue({ topic: 'orders' }, { batchSize: 2 })
    person.release()
    expect([looks, report]).toMatchObject([6, { changed: 6, skipped: 0 }])
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['1', '2', '3', '4', '5', '6'])
  })

  it('delays a key that a discard unblocked by no more than the lock', async () => {
    await using fixture = await outboxFixture((event) => (event.id === '1' ? rejected : undefined))
    await fixture.enqueue({ payload: 'poison' }, { payload: '2' })
    await using _ = await fixture.polling(slow)
    const person = await lockedRow(fixture.pool, '2')
    let stamps = 0
    const client = aroundStatements(fromPg(fixture.pool), async ({ text }, run) => {
      const stamp = text.includes('missed')
      if (stamp && stamps === 2) await person.query('rollback')
      if (stamp) stamps += 1
      return run()
    })
    await using outbox = createOutbox({ client })
    await outbox.operator({ actor: 'jane' }).discard({ ids: ['1'] })
    person.release()
    expect(stamps).toBe(3)
    expect(await fixture.deliveries(1)).toEqual(['2'])
  })
})
