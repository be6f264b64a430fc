import { describe, expect, it } from 'vitest'
import { outboxFixture } from '../support/outbox-fixture.ts'

const noon = Temporal.Instant.from('2100-01-02T12:00:00.123456Z')

describe.each([
  ['Instant', (time: Temporal.Instant) => time],
  ['ZonedDateTime', (time: Temporal.Instant) => time.toZonedDateTimeISO('Asia/Kolkata')],
])('a Temporal.%s', (_, as) => {
  it('schedules and reschedules an event to the microsecond', async () => {
    await using fixture = await outboxFixture()
    const isAt = async (time: Temporal.Instant): Promise<unknown> =>
      (await fixture.pool.query('select available_at = $1 same from outbox.events', [String(time)])).rows
    await fixture.enqueue({ payload: '1', availableAt: as(noon) })
    expect(await isAt(noon)).toEqual([{ same: true }])
    const later = noon.add({ hours: 1 })
    await fixture.operator.reschedule({ ids: ['1'] }, { at: as(later) })
    expect(await isAt(later)).toEqual([{ same: true }])
  })

  it('in a filter selects one of three events of the same millisecond', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: '1' }, { payload: '2' }, { payload: '3' })
    await fixture.pool.query(`update outbox.events set created_at = $1::timestamptz + id * interval '1 microsecond'`, [
      String(noon),
    ])
    const [createdAfter, createdBefore] = [as(noon.add({ microseconds: 2 })), as(noon.add({ microseconds: 3 }))]
    await fixture.operator.discard({ createdAfter, createdBefore, status: 'pending' })
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['1', '3'])
    await expect(
      fixture.operator.requeue({ createdAfter: createdBefore, createdBefore: createdAfter }),
    ).rejects.toThrow('must be later than createdAfter')
  })

  it('limits a replay, whose report has a Date', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: '1' })
    await fixture.relay().drain()
    const period = { publishedFrom: as(Temporal.Now.instant().subtract({ hours: 1 })), publishedTo: as(noon) }
    expect(await fixture.operator.replay(period)).toMatchObject({
      changed: 1,
      publishedTo: new Date(noon.epochMilliseconds),
    })
  })
})

it('a time without a zone is refused, because it names no moment', async () => {
  await using fixture = await outboxFixture()
  const plain = Temporal.PlainDateTime.from('2100-01-02T12:00') as never
  await expect(fixture.enqueue({ payload: '1', availableAt: plain })).rejects.toThrow(
    'Temporal.Instant or Temporal.ZonedDateTime',
  )
  await expect(fixture.operator.requeue({ createdAfter: plain })).rejects.toThrow('got 2100-01-02T12:00:00')
})
