import { describe, expect, it } from 'vitest'
import type { DeliveredEvent } from '../../../src/index.ts'
import { consumerFixture, effect, message } from '../../support/consumer-fixture.ts'

const waitsForLock = `select from pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()`

describe('the inbox of a consumer', () => {
  describe.each<[string, Partial<DeliveredEvent>]>([
    ['topic', { topic: 'invoices' }],
    ['key', { key: 'b' }],
    ['type', { type: 'sent' }],
  ])('with two events of one id that differ in their %s', (_, other) => {
    const first = message('a1')
    const second = message('a2', { ...other, eventId: first.eventId })
    const third = message('a3', other)

    it.each([
      ['in one batch', [[first, second, third]]],
      ['in two batches', [[first], [second, third]]],
    ])('handles both %s, and drops their duplicates', async (_name, batches) => {
      await using fixture = await consumerFixture()
      const consumer = await fixture.started({ otherwise: effect })
      for (const batch of [...batches, [second, first, second]]) await consumer.store(batch)
      expect(await consumer.drain()).toMatchObject({ handled: 3, duplicates: 3 })
      expect((await fixture.effects()).filter((label) => label !== 'a1')).toEqual(['a2', 'a3'])
      expect(fixture.signals.filter(({ kind }) => kind === 'notice')).toHaveLength(1)
    })
  })

  it('handles an event whose id belongs to one that has not committed yet, or was discarded', async () => {
    await using fixture = await consumerFixture()
    const ids: string[] = []
    const consumer = await fixture.started({
      handlers: { invoices: ({ headers }) => ids.push(headers['outbox-event-id'] ?? 'its own') },
    })
    const { eventId } = message('a1')
    const rival = await fixture.pool.connect()
    await rival.query('begin')
    await rival.query(`insert into inbox_billing.events (event_id, topic, status) values ($1, 'orders', 'held')`, [
      eventId,
    ])
    const storing = consumer.store([
      message('a1', { topic: 'invoices', eventId }),
      message('a2', { topic: 'invoices' }),
    ])
    await expect.poll(async () => (await fixture.pool.query(waitsForLock)).rowCount).toBe(1)
    await rival.query('commit').finally(() => rival.release())
    await storing
    await consumer.drain()
    await consumer.operator({ actor: 'jane' }).discard({ eventIds: [eventId] })
    await consumer.store([message('b1', { topic: 'invoices', eventId }), message('c1', { eventId, key: null })])
    expect(await consumer.drain()).toMatchObject({ duplicates: 1 })
    expect(ids).toEqual([eventId, 'its own', eventId])
    expect(fixture.signals).not.toContainEqual(expect.objectContaining({ status: 'not-storing' }))
  })

  it.each<[string, { topic?: string; created: number; stored?: number; retains?: number }, string]>([
    ['holds an old message that it may have purged', { created: 30, stored: 30 }, 'held'],
    ['holds an old message after the retention was raised', { created: 30, stored: 30, retains: 365 }, 'held'],
    ['handles an old message that is newer than all purged ones', { created: 19, stored: 19 }, 'published'],
    ['handles the history of a new topic', { topic: 'bills', created: 30, stored: 30 }, 'published'],
    ['handles an event that was scheduled long ago', { created: 30, stored: 0 }, 'published'],
    ['handles an old event from a broker without history', { created: 30 }, 'published'],
  ])('%s', async (_, { topic = 'orders', created, stored, retains = 14 }, status) => {
    await using fixture = await consumerFixture()
    const daysAgo = (days: number): Date => new Date(Date.now() - days * 86_400_000)
    await fixture.pool.query(
      `insert into inbox_billing.events (topic, status, created_at, published_at) values ('orders', 'published', $1, $1)`,
      [daysAgo(20)],
    )
    await fixture.pool.query('delete from inbox_billing.events')
    const failed: string[] = []
    const consumer = await fixture.started({
      retainPublishedMs: retains * 86_400_000,
      otherwise: effect,
      onFailed: ({ key }) => void failed.push(key ?? ''),
    })
    const storedAt = stored === undefined ? {} : { storedAt: daysAgo(stored) }
    await consumer.store([
      { ...message('a1', { topic, createdAt: daysAgo(created) }), ...storedAt },
      message('a2', { topic }),
    ])
    await consumer.drain()
    expect([(await fixture.rows())['a1']?.status, failed]).toEqual([status, status === 'held' ? ['a'] : []])
    const { duplicateRisk } = await consumer.operator({ actor: 'jane' }).requeue({ cause: 'from its history' })
    expect(duplicateRisk !== undefined).toBe(status === 'held')
    await expect.poll(() => fixture.effects()).toEqual(['a1', 'a2'])
  })

  it('blocks the key of such a message, although another replica commits a later row first', async () => {
    await using fixture = await consumerFixture()
    const longAgo = new Date(Date.now() - 30 * 86_400_000)
    await fixture.pool.query(`insert into inbox_billing.events (topic, status, published_at) values ('orders', 'published', now());
      delete from inbox_billing.events;
      create function slow_commit() returns trigger language plpgsql as 'begin perform pg_advisory_xact_lock(7); return null; end';
      create constraint trigger slow_commit after insert on inbox_billing.events initially deferred
        for each row when (new.status = 'held') execute function slow_commit()`)
    const [slow, quick] = [await fixture.started(), await fixture.started()]
    const locker = await fixture.pool.connect()
    await locker.query('select pg_advisory_lock(7)')
    const stored = slow.store([{ ...message('a1', { createdAt: longAgo }), storedAt: longAgo }])
    const waiting = `select from pg_stat_activity where wait_event = 'advisory' and datname = current_database()`
    await expect.poll(async () => (await fixture.pool.query(waiting)).rowCount).toBe(1)
    // These keys move the positions of both replicas past the row that has not committed.
    await quick.store(Array.from({ length: 40 }, (_, n) => message('b1', { key: `b${String(n)}` })))
    await Promise.all([slow.drain(), quick.drain()])
    locker.release(true)
    await stored
    await slow.store([message('a2')])
    await Promise.all([slow.drain(), quick.drain()])
    expect(await fixture.rows()).toMatchObject({ a1: { status: 'held' }, a2: { status: 'pending' } })
  })
})
