import { expect, it } from 'vitest'
import { type CheckFinding, diagnose, type DiagnoseOptions } from '../../../src/entries/doctor.ts'
import { fromPg } from '../../../src/index.ts'
import { diskFactsStatement } from '../../../src/operate/doctor/disk.sql.ts'
import { judgeDisk } from '../../../src/operate/doctor/judge-disk.ts'
import { namesOf } from '../../../src/postgres/schema/names.ts'
import { vocabularyOf } from '../../../src/postgres/schema/vocabulary.ts'
import { insertEvents, type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'

const dayMs = 86_400_000

/** Inserts events of 300 bytes that were published evenly between two times, which are given as hours ago. */
function publish({ pool }: OutboxFixture, events: number, from: number, to = 0): Promise<unknown> {
  return insertEvents(pool, events, {
    topic: `case when n % 2 = 0 then 'orders' else 'bills' end`,
    status: `'published'`,
    payload: `convert_to(repeat('x', 300), 'UTF8')`,
    published_at: `now() - (${from} - ${from - to} * n / ${events}.0) * interval '1 hour'`,
  })
}

async function look(
  { pool }: OutboxFixture,
  options: Partial<DiagnoseOptions> = {},
): Promise<CheckFinding | undefined> {
  return (await diagnose({ client: fromPg(pool), ...options })).findings.find(({ id }) => id === 'disk')
}

it('a table that has reached its retention is estimated at its real size, from a few of its pages', async () => {
  await using fixture = await outboxFixture()
  await publish(fixture, 42_000, 7 * 24)
  const { severity, evidence } = (await look(fixture)) ?? {}
  expect(severity).toBe('ok')
  expect(Math.abs(Number(evidence?.neededBytes) / Number(evidence?.tableBytes) - 1)).toBeLessThan(0.15)
  const { text, values } = diskFactsStatement(namesOf('outbox'))
  const { rows } = await fixture.pool.query<{ 'QUERY PLAN': [{ Plan: Record<string, number> }] }>(
    `explain (analyze, buffers, format json) ${text}`,
    [...values],
  )
  const plan = rows[0]?.['QUERY PLAN'][0].Plan
  expect(Number(plan?.['Shared Hit Blocks']) + Number(plan?.['Shared Read Blocks'])).toBeLessThan(800)
})

it('the empty schema and the dead rows of a young table are not projected onto every event', async () => {
  await using fixture = await outboxFixture()
  await publish(fixture, 3000, 2)
  await fixture.pool.query('update outbox.events set attempts = attempts; analyze outbox.events')
  const { evidence } = (await look(fixture)) ?? {}
  expect(Number(evidence?.tableBytes) / 3000).toBeGreaterThan(1200)
  // In the benchmark, an event takes about 400 bytes more than its payload.
  expect(Number(evidence?.bytesPerEvent) / (300 + 400)).toBeCloseTo(1, 1)
})

it.each([0, 3000])('%i events in the first minute give no estimate', async (events) => {
  await using fixture = await outboxFixture()
  await publish(fixture, events, 0.01)
  expect((await look(fixture))?.what).toContain('needs an hour of published events')
})

it.each<[string, string | number]>([
  ['a burst', 5000],
  ['a jump of the sequence', `select setval('outbox.events_id_seq', 1e12::bigint)`],
  ['ids that were used without an event', 'alter table outbox.events alter id set increment by 4'],
  ['a replay of old events', `update outbox.events set published_at = now() - interval '5 hours' where id < 50`],
])('%s cannot distort the rate', async (_, disturbance) => {
  await using fixture = await outboxFixture()
  await publish(fixture, 2400, 36, 12)
  await (typeof disturbance === 'number' ? publish(fixture, disturbance, 12, 11.99) : fixture.pool.query(disturbance))
  await publish(fixture, 1200, 12)
  expect(Number((await look(fixture))?.evidence.eventsPerDay) / 2400).toBeCloseTo(1, 1)
})

it('a topic that is kept forever gives a growth for each day, and the other topic a size', async () => {
  await using fixture = await outboxFixture()
  await publish(fixture, 2400, 6)
  const { evidence } = (await look(fixture, { relay: { topics: ['bills'], retainPublishedMs: Infinity } })) ?? {}
  const bytesOfATopic = 4800 * Number(evidence?.bytesPerEvent)
  expect(Number(evidence?.foreverBytesPerDay) / bytesOfATopic).toBeCloseTo(1, 1)
  expect(Number(evidence?.neededBytes) / bytesOfATopic / 7).toBeCloseTo(1, 1)
})

it.each([
  { days: 14, tableBytes: 12e9, severity: 'info', says: /need about 168 GB.*is free.*156 GB more.*than the outbox/ },
  { days: 14, tableBytes: 150e9, severity: 'ok', says: /24,000,000 events × 500 bytes = 12 GB/ },
  { days: Infinity, tableBytes: 150e9, severity: 'info', says: /12 GB every day.*360 GB more every month/ },
])('an inbox of $tableBytes bytes that keeps 12 GB a day for $days days is $severity', (row) => {
  const period = { ids: 1e6, sampledIds: 1, topics: [{ topic: 'orders', events: 1, bytes: 280 }] }
  const { severity, what, fix } = judgeDisk(
    { tableBytes: row.tableBytes, tableRows: -1, observedMs: dayMs, periods: Array.from({ length: 24 }, () => period) },
    [{ topic: null, retainMs: row.days * dayMs, wish: undefined, overridden: [] }],
    vocabularyOf({ schema: 'inbox_billing' }),
  )
  expect(severity).toBe(row.severity)
  expect([what, ...(fix?.lines ?? [])].join(' ')).toMatch(row.says)
})
