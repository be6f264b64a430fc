import { describe, expect, it } from 'vitest'
import { gate } from '../../support/gate.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

// What a relay finds after others died. crash-isolation.release.test.ts lets them die.

describe('an event of a slot whose owners crashed', () => {
  it('is stored as suspected before it is published', async () => {
    const noted: unknown[] = []
    await using fixture = await outboxFixture(async ({ eventId }) => {
      const { rows } = await fixture.pool.query('select 1 from outbox.slots where suspect = $1', [eventId])
      noted.push(rows.length)
      return undefined
    })
    await fixture.relay().drain()
    await fixture.pool.query('update outbox.slots set crashes = 2')
    await fixture.enqueue({ payload: '1' }, { payload: '2' }, { key: 'other', payload: '3' })
    await fixture.relay().drain()
    expect([...fixture.delivered].sort()).toEqual(['1', '2', '3'])
    expect(noted).toEqual([1, 1, 1])
  })

  it('is not suspected while its call waits for a broker that does not answer, and is again once it does', async () => {
    const [call, broker] = [gate(), gate()]
    const check = () => broker.opened.then(() => ({ ok: true, findings: [] }))
    let calls = 0
    const wait = () => ((calls += 1), call.opened.then(() => undefined))
    await using fixture = await outboxFixture(wait, { publisher: { check } })
    const slots = async (where: string) =>
      (await fixture.pool.query(`select from outbox.slots where ${where}`)).rowCount
    await fixture.relay().drain()
    await fixture.pool.query('update outbox.slots set crashes = 2')
    await fixture.enqueue({ payload: '1' })
    const drained = fixture.relay({ publishTimeoutMs: 3_600_000 }).drain()
    try {
      await expect.poll(() => calls).toBe(1)
      await expect.poll(() => slots('suspect is not null')).toBe(0)
      broker.open()
      await expect.poll(() => slots('suspect is not null')).toBe(1)
    } finally {
      call.open()
    }
    await drained
    expect(await slots('crashes > 0')).toBe(0)
  })

  it('fails without another attempt after three crashes', async () => {
    await using fixture = await outboxFixture()
    await fixture.relay().drain()
    await fixture.enqueue({ payload: 'deadly' }, { payload: 'behind it' })
    await fixture.pool.query(
      `update outbox.slots set crashes = 5, suspicions = (
         select jsonb_build_object(event_id, 3) from outbox.events where payload = 'deadly')`,
    )
    await fixture.relay({ onExhausted: 'skip' }).drain()
    expect(fixture.delivered).toEqual(['behind it'])
    const { rows } = await fixture.pool.query<{ error: string }>(
      "select last_error error from outbox.events where status = 'failed'",
    )
    expect(rows).toMatchObject([{ error: expect.stringMatching(/EVENT_CRASHED.* 3 crashes/) as string }])
  })
})

it('a relay that could not store a suspect reports the recovery with its next heartbeat', async () => {
  await using fixture = await outboxFixture()
  await fixture.relay().drain()
  await fixture.pool.query('update outbox.slots set crashes = 2')
  await fixture.pool.query('alter table outbox.slots add constraint refuses check (suspect is null)')
  await fixture.enqueue({ payload: 'x' })
  await using relay = fixture.relay({ leaseMs: 3000 })
  await relay.start()
  const told = (ok: boolean) =>
    fixture.signal((each) => each.kind === 'database' && each.use === 'ownership' && each.ok === ok)
  await told(false)
  await fixture.pool.query('alter table outbox.slots drop constraint refuses')
  await told(true)
  expect(await fixture.deliveries(1)).toEqual(['x'])
})

it('the crashes of a slot are not forgotten while a call that may crash again is still running', async () => {
  const answer = gate()
  await using fixture = await outboxFixture(() => answer.opened.then(() => undefined))
  await fixture.relay().drain()
  await fixture.pool.query('update outbox.slots set crashes = 1')
  await fixture.enqueue({ payload: 'slow' })
  await fixture.relay({ leaseMs: 1000, publishTimeoutMs: 60_000 }).start()
  const unforgiven = async () => (await fixture.pool.query('select from outbox.slots where crashes > 0')).rowCount
  await expect.poll(unforgiven).toBeLessThan(256)
  const whileRunning = await unforgiven()
  answer.open()
  expect(whileRunning).toBe(1)
  await expect.poll(unforgiven).toBe(0)
})
