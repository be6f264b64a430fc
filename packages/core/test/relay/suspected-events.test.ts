import { describe, expect, it } from 'vitest'
import { outboxFixture } from '../support/outbox-fixture.ts'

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

  it('fails without another attempt after three crashes', async () => {
    await using fixture = await outboxFixture()
    await fixture.relay().drain()
    await fixture.enqueue({ payload: 'deadly' }, { payload: 'behind it' })
    await fixture.pool.query(
      `update outbox.slots set crashes = 5, suspicions = (
         select jsonb_build_object(event_id, 3) from outbox.events where payload = 'deadly')`,
    )
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['behind it'])
    const { rows } = await fixture.pool.query<{ error: string }>(
      "select last_error error from outbox.events where status = 'failed'",
    )
    expect(rows).toMatchObject([{ error: expect.stringMatching(/EVENT_CRASHED.* 3 crashes/) as string }])
  })
})
