import { describe, expect, it } from 'vitest'
import { outboxFixture } from '../../support/outbox-fixture.ts'

/** What the database refuses, and what happens to an event `bad` that the broker rejects or accepts. */
const refusals: Readonly<Record<string, { sql: string; accepted: boolean; cause: string }>> = {
  published: {
    sql: "add constraint own check (status <> 'published' or key <> 'k') not valid",
    accepted: true,
    cause: 'published, but the database refuses to store it < error [23514]',
  },
  'a retry time': {
    sql: 'add constraint own check (available_at is null) not valid',
    accepted: false,
    cause: 'Error: no ? < its retry cannot be stored < error [23514]',
  },
  'a text outside ASCII': {
    sql: "add constraint own check (last_error ~ '^[ -~]*$') not valid",
    accepted: false,
    cause: 'Error: no',
  },
}

describe('an outcome that the table refuses to store', () => {
  it.each(Object.entries(refusals))(
    '(%s) fails the event with the cause, and its key continues',
    async (_, refusal) => {
      const { sql, accepted, cause } = refusal
      const failure = { kind: 'rejected', cause: new Error('no →') } as const
      await using fixture = await outboxFixture(({ payload }) =>
        String(payload) === 'bad' && !accepted ? failure : undefined,
      )
      await fixture.pool.query(`alter table outbox.events ${sql}`)
      await fixture.enqueue({ payload: 'bad' }, { key: 'other', payload: 'x' })
      const told: string[] = []
      await using relay = fixture.relay({
        maxAttempts: 2,
        backoffMinMs: 0,
        onExhausted: 'skip',
        onFailed: ({ id }) => void told.push(id),
      })
      await relay.start()
      await fixture.when(() => told.length === 1)
      await fixture.pool.query('alter table outbox.events drop constraint own')
      await fixture.enqueue({ payload: 'next' })
      await fixture.deliveries(accepted ? 3 : 2)
      await relay.drain()
      const { rows } = await fixture.pool.query("select id, last_error from outbox.events where status = 'failed'")
      expect(rows).toMatchObject([{ id: told[0], last_error: expect.stringContaining(cause) as string }])
      expect(await fixture.states()).toEqual({ failed: 1, published: 2 })
    },
  )

  it('blocks the key when every outcome is refused, and why, lanes and failures name the cause', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ payload: 'bad' }, { payload: 'behind it' })
    await fixture.pool.query("alter table outbox.events add constraint own check (key <> 'k') not valid")
    await using relay = fixture.relay({ leaseMs: 3000, batchSize: 1 })
    await relay.start()
    const operator = fixture.outbox.operator({ actor: 'jane' })
    const cause = expect.stringContaining('violates check constraint "own"') as string
    await expect.poll(() => operator.why({ id: '1' })).toMatchObject({ state: 'retrying', sentence: cause })
    expect(await operator.why({ id: '2' })).toMatchObject({ state: 'blocked', sentence: cause })
    expect(await operator.blockedKeys()).toMatchObject({ uncounted: [{ id: '1', cause }] })
    expect(await operator.failures()).toMatchObject({ uncounted: [{ id: '1', cause }] })
    await fixture.pool.query('alter table outbox.events drop constraint own')
    await relay.drain()
    expect(fixture.delivered).toEqual(['bad', 'behind it'])
    await expect.poll(() => operator.blockedKeys()).toMatchObject({ uncounted: [] })
  })
})
