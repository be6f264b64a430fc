import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { createRandom } from '@inorder/harness'
import { describe, expect, it } from 'vitest'
import { diagnose } from '../../src/entries/doctor.ts'
import type { OutboxFixture } from '../support/outbox-fixture.ts'
import { transactionFixture } from '../support/transaction-fixture.ts'

const hour = 3_600_000

const cancel = ({ outbox }: OutboxFixture, eventId: string): Promise<boolean> =>
  outbox.transaction((tx) => outbox.cancel(tx, eventId))

it('cancel deletes only a scheduled event, and says whether it did', async () => {
  const fixture = await transactionFixture()
  const [scheduled, pending, retrying] = [randomUUID(), randomUUID(), randomUUID()]
  await fixture.enqueue(
    { eventId: scheduled, payload: 1, delayMs: hour },
    { eventId: pending, payload: 2 },
    { eventId: retrying, payload: 3 },
    { payload: 4, delayMs: hour },
  )
  await fixture.pool.query(
    `update outbox.events set attempts = 1, available_at = now() + '1 hour' where event_id = $1`,
    [retrying],
  )
  const results = []
  for (const eventId of [scheduled.toUpperCase(), scheduled, pending, retrying, randomUUID()])
    results.push(await cancel(fixture, eventId))
  expect(results).toEqual([true, false, false, false, false])
  expect(await fixture.states()).toEqual({ pending: 2, scheduled: 1 })
})

it('cancel refuses a row id before it sends anything', async () => {
  const fixture = await transactionFixture()
  await expect(cancel(fixture, '17')).rejects.toThrow('must be a UUID, but is 17. Pass the eventId')
})

it('a transaction can move a reminder, by cancelling it and enqueuing its id again', async () => {
  const fixture = await transactionFixture()
  const { outbox } = fixture
  const reminder = { topic: 'orders', key: 'a', eventId: randomUUID(), payload: 1, delayMs: hour }
  const results = await outbox.transaction((tx) =>
    Promise.all([
      outbox.enqueue(tx, reminder),
      outbox.cancel(tx, reminder.eventId),
      outbox.enqueue(tx, { ...reminder, payload: 2, delayMs: 0 }),
    ]),
  )
  expect(results).toMatchObject([{ duplicate: false }, true, { duplicate: false }])
  await fixture.relay().drain()
  expect(fixture.delivered).toEqual(['2'])
})

it('an open transaction that has cancelled an event delays no other event, and its rollback lets the event go out', async () => {
  const fixture = await transactionFixture()
  const eventId = randomUUID()
  await fixture.enqueue({ eventId, payload: 'cancelled', delayMs: 1 })
  const tx = await fixture.begin()
  expect(await fixture.outbox.cancel(tx, eventId)).toBe(true)
  await fixture.relay({ sweepIntervalMs: hour }).start()
  await fixture.enqueue({ payload: 'same key', delayMs: 100 }, { key: 'b', payload: 'other key', delayMs: 200 })
  expect((await fixture.deliveries(2)).toSorted()).toEqual(['other key', 'same key'])
  await tx.query('rollback')
  expect((await fixture.deliveries(3))[2]).toBe('cancelled')
})

it('in a race with their due times, events are either cancelled or delivered once, as the results said', async () => {
  const fixture = await transactionFixture()
  const { outbox } = fixture
  const random = createRandom(7)
  await fixture.polling()
  const seen = { cancelled: 0, late: 0, rolledBack: 0 }
  const expected: string[] = []
  async function race(index: number): Promise<void> {
    const eventId = randomUUID()
    const [delayMs, waitMs] = [
      [hour, 0],
      [1, 'until due'],
      [40, 20 + 60 * random.next()],
    ][index % 5 > 1 ? 2 : index % 5] as [number, number | string]
    await fixture.enqueue({ eventId, key: eventId, payload: eventId, delayMs })
    // The times are the input of this test. The first two cases make sure that both answers occur on any machine.
    await (typeof waitMs === 'number' ? sleep(waitMs) : fixture.when(() => fixture.delivered.includes(eventId)))
    const rollsBack = delayMs < hour && index % 3 === 0
    const outcome = await outbox
      .transaction(async (tx) => {
        const isCancelled = await outbox.cancel(tx, eventId)
        await sleep(30 * random.next())
        if (rollsBack) throw new RangeError('The deposit has failed')
        return isCancelled ? 'cancelled' : 'late'
      })
      .catch((error: unknown) => (expect(error).toBeInstanceOf(RangeError), 'rolledBack' as const))
    seen[outcome] += 1
    if (outcome !== 'cancelled') expected.push(eventId)
  }
  await Promise.all(
    Array.from({ length: 15 }, async (_, writer) => {
      for (let round = 0; round < 20; round++) await race(writer + round)
    }),
  )
  await expect.poll(() => fixture.states()).toEqual({ published: expected.length })
  expect(fixture.delivered.toSorted()).toEqual(expected.toSorted())
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(20)
})

describe('the SQL function cancel', () => {
  it('serves a role that may only write events, and no role that may not', async () => {
    const fixture = await transactionFixture()
    const [writer, reader, eventId] = [
      `writer_${randomUUID().slice(0, 8)}`,
      `reader_${randomUUID().slice(0, 8)}`,
      randomUUID(),
    ]
    await fixture.pool.query(`create role ${writer}; create role ${reader}; grant usage on schema outbox to ${writer}, ${reader};
      grant insert, select (id, event_id) on outbox.events to ${writer}; grant select on outbox.events to ${reader}`)
    await fixture.enqueue({ eventId, payload: 1, delayMs: hour })
    const asRole = async (role: string) =>
      (await fixture.begin(`set role ${role}`)).query('select outbox.cancel($1) cancelled', [eventId])
    await expect(asRole(reader)).rejects.toMatchObject({
      code: '42501',
      message: expect.stringContaining(reader) as string,
    })
    expect((await asRole(writer)).rows).toEqual([{ cancelled: true }])
    expect(await fixture.states()).toEqual({})
  })

  it('is restored by the SQL that the doctor prints', async () => {
    const fixture = await transactionFixture()
    await fixture.pool.query('drop function outbox.cancel')
    await expect(cancel(fixture, randomUUID())).rejects.toMatchObject({ code: 'SCHEMA_BEHIND' })
    const { findings } = await diagnose(fixture.watched)
    const fix = findings.find(({ what }) => what.includes('function cancel'))?.fix
    for (const line of fix?.lines ?? []) await fixture.pool.query(line)
    expect(await cancel(fixture, randomUUID())).toBe(false)
  })
})
