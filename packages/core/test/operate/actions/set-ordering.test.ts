import { describe, expect, it } from 'vitest'
import { failed, insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'

const orderings = `select ordering, count(*)::int n from outbox.events group by 1 order by 1`

describe('setOrdering', () => {
  it('changes the mode for every way to write an event, from the next event on', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, failed)
    const report = await fixture.operator.setOrdering('total')
    expect(report).toMatchObject({ from: 'key', to: 'total', changed: true, drained: true })
    await fixture.enqueue({ payload: 'enqueue' })
    await fixture.enqueue({ payload: 'enqueue with one that chooses' }, { payload: 'x', ordering: 'none' })
    await insertEvents(fixture.pool, 1, {})
    await fixture.pool.query(`select outbox.enqueue('orders', 'k', '{}')`)
    expect((await fixture.pool.query(orderings)).rows).toEqual([
      { ordering: 'key', n: 1 },
      { ordering: 'none', n: 1 },
      { ordering: 'total', n: 4 },
    ])
    const audit = await fixture.pool.query('select actor, verb, filter, affected from outbox.audit where action = $1', [
      report.action,
    ])
    expect(audit.rows).toEqual([
      { actor: 'jane', verb: 'setOrdering', filter: { ordering: 'total', force: false }, affected: '1' },
    ])
    expect(await fixture.operator.setOrdering('total')).toMatchObject({ changed: false })
  })

  it.each([
    ['pending', {}],
    ['held', { status: `'held'`, failed_at: 'now()' }],
    ['scheduled', { status: `'scheduled'`, available_at: `now() + interval '1 hour'` }],
  ])('is refused while an event is %s, unless it is forced', async (_, columns) => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, columns)
    await expect(fixture.operator.setOrdering('total')).rejects.toMatchObject({ code: 'NOT_DRAINED' })
    const before = await fixture.contents()
    expect(await fixture.operator.setOrdering('total', { dryRun: true })).toMatchObject({
      changed: true,
      drained: false,
      from: 'key',
    })
    expect(await fixture.contents()).toEqual(before)
    expect(await fixture.operator.setOrdering('total', { force: true })).toMatchObject({
      changed: true,
      drained: false,
    })
  })

  it('works next to a running relay and writers, and every event is delivered', async () => {
    await using fixture = await outboxFixture()
    await using relay = fixture.relay()
    await relay.start()
    let written = 0
    let over = false
    const write = async (): Promise<void> => {
      while (!over) await fixture.enqueue({ key: String(written), payload: String((written += 1)) })
    }
    const writing = Promise.all([write(), write(), write()])
    for (const mode of ['total', 'none', 'key', 'total'] as const)
      expect(await fixture.operator.setOrdering(mode, { force: true })).toMatchObject({ changed: true, to: mode })
    over = true
    await writing
    await relay.drain()
    expect(new Set(fixture.delivered).size).toBe(written)
    const { rows } = await fixture.pool.query('select ordering from outbox.settings')
    expect(rows).toEqual([{ ordering: 'total' }])
  })

  it('blocks no writer while it waits for an open transaction, and reports the wait', async () => {
    await using fixture = await outboxFixture()
    const person = await fixture.pool.connect()
    await person.query('begin')
    await person.query('select 1 from outbox.events')
    const changing = fixture.operator.setOrdering('none', { waitMs: 1500 })
    changing.catch(() => undefined)
    let longest = 0
    for (let number = 0; number < 20; number++) {
      const began = performance.now()
      await fixture.enqueue({ payload: 'x' })
      longest = Math.max(longest, performance.now() - began)
    }
    await expect(changing).rejects.toMatchObject({ code: 'TABLE_BUSY' })
    expect(longest).toBeLessThan(1500)
    await person.query('rollback')
    person.release()
    expect(await fixture.operator.setOrdering('none', { force: true })).toMatchObject({ changed: true })
  })

  it('to total needs one relay group with all topics', async () => {
    await using fixture = await outboxFixture()
    const [orders, bills] = [
      fixture.relay({ group: 'orders', topics: ['orders'] }),
      fixture.relay({ group: 'bills', topics: ['bills'] }),
    ]
    await orders.start()
    await bills.start()
    await expect(fixture.operator.setOrdering('total')).rejects.toMatchObject({
      code: 'TOPICS_OVERLAP',
      message: expect.stringContaining(`'bills' with bills; 'orders' with orders`) as unknown,
    })
    await orders.stop()
    await bills.stop()
    await using all = fixture.relay()
    await all.start()
    expect(await fixture.operator.setOrdering('total')).toMatchObject({ changed: true })
  })

  it('refuses an unknown mode', async () => {
    await using fixture = await outboxFixture()
    await expect(fixture.operator.setOrdering('random' as never, { wait: 1 } as never)).rejects.toMatchObject({
      code: 'OPTIONS_INVALID',
      problems: [{ path: 'ordering' }, { path: 'wait' }],
    })
  })
})
