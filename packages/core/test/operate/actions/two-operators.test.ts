import { describe, expect, it } from 'vitest'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { aroundStatements } from '../../support/around-statements.ts'
import { failed, insertEvents, outboxFixture, published } from '../../support/outbox-fixture.ts'
import { stopAtAudit } from '../../support/stopped-verb.ts'

describe('two operators', () => {
  it('change each event once when both requeue it, and every key stays in order', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 600, {
      ...failed,
      key: `'k' || n % 20`,
      failed_at: `now() - (n * 37 % 600) * interval '1 s'`,
    })
    await using _ = await fixture.polling()
    const other = fixture.outbox.operator({ actor: 'joe' })
    const reports = await Promise.all([
      fixture.operator.requeue({ topic: 'orders' }, { batchSize: 7 }),
      other.requeue({ status: 'failed' }, { batchSize: 11 }),
    ])
    expect(reports.reduce((sum, { changed }) => sum + changed, 0)).toBe(600)
    await fixture.deliveries(600)
    for (let number = 0; number < 20; number++) {
      const ids = fixture.events.filter(({ key }) => key === `k${number}`).map(({ id }) => Number(id))
      expect(ids).toEqual([...ids].sort((a, b) => a - b))
    }
    const { rows } = await fixture.pool.query('select distinct requeues from outbox.events')
    expect(rows).toEqual([{ requeues: 1 }])
  })

  it('share the events when one discards and the other requeues', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 400, { ...failed, key: `'k' || n % 20` })
    const other = fixture.outbox.operator({ actor: 'joe' })
    const [requeued, discarded] = await Promise.all([
      fixture.operator.requeue({ topic: 'orders' }, { batchSize: 7 }),
      other.discard({ status: 'failed' }, { batchSize: 7 }),
    ])
    expect(requeued.changed + discarded.changed).toBe(400)
    expect(await fixture.states()).toEqual(requeued.changed === 0 ? {} : { pending: requeued.changed })
    const { rows } = await fixture.pool.query(
      `select coalesce(sum(jsonb_array_length(detail -> 'ids')), 0)::int ids from outbox.audit where verb = 'discard'`,
    )
    expect(rows).toEqual([{ ids: discarded.changed }])
  })

  it('lose nothing when one purges and the other replays', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 500, { ...published, key: 'n::text' })
    const [replayed, purged] = await Promise.all([
      fixture.operator.replay({ topic: 'orders' }, { batchSize: 5 }),
      fixture.outbox.operator({ actor: 'joe' }).purge({ retainPublishedMs: 1000, batchSize: 5 }),
    ])
    expect(replayed.changed + purged.deleted).toBe(500)
    await fixture.relay().drain()
    expect(fixture.delivered).toHaveLength(replayed.changed)
  })

  it("take turns without waiting inside each other's transactions", async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 2, { ...failed, key: 'n::text' })
    const audit = await stopAtAudit(fixture)
    const first = fixture.operator.requeue({ ids: ['1'] })
    await audit.reached()
    const interrupt = new AbortController()
    const turns: unknown[] = []
    const client = aroundStatements(fromPg(fixture.pool), async ({ text }, run) => {
      const answer = await run()
      if (text.includes("status = 'pending', attempts = 0")) turns.push(answer.rows[0]?.[0])
      if (turns.length === 3) interrupt.abort()
      return answer
    })
    await using outbox = createOutbox({ client })
    const second = outbox.operator({ actor: 'joe' }).requeue({ ids: ['2'] }, { signal: interrupt.signal })
    expect(await second).toMatchObject({ finished: false, changed: 0 })
    expect(turns).toEqual(['f', 'f', 'f'])
    const third = outbox.operator({ actor: 'jim' }).requeue({ ids: ['2'] })
    await audit.letGo()
    expect(await first).toMatchObject({ changed: 1 })
    expect(await third).toMatchObject({ changed: 1 })
  })
})
