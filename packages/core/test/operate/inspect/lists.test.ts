import { randomBytes } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { innermostCause } from '../../../src/kit/innermost-cause.ts'
import { scanEvents } from '../../../src/entries/internal-tools.ts'
import type { ListFilter } from '../../../src/index.ts'
import { createKeyIndexSql } from '../../../src/operate/inspect/key-index.sql.ts'
import { namesOf } from '../../../src/postgres/schema/names.ts'
import { failed, insertEvents, outboxFixture, published } from '../../support/outbox-fixture.ts'

const rejected = { kind: 'rejected', cause: new Error('the broker says no') } as const

describe('lanes', () => {
  it('lists blocked keys, held ones first, with the number of waiting events and their age', async () => {
    await using fixture = await outboxFixture()
    const waiting = { attempts: '3', available_at: `now() + interval '1 hour'`, last_error: `'no'` }
    await insertEvents(fixture.pool, 1, { ...waiting, key: `'waits'` })
    await insertEvents(fixture.pool, 4, { key: `'waits'` })
    await insertEvents(fixture.pool, 1, { ...failed, status: `'held'`, key: `'holds'` })
    await insertEvents(fixture.pool, 2, { key: `'holds'`, ready_at: `now() - interval '5 minutes'` })
    await insertEvents(fixture.pool, 5, { key: `'free'` })
    await insertEvents(fixture.pool, 1, {
      status: `'scheduled'`,
      available_at: `now() + interval '1 hour'`,
      key: `'later'`,
    })
    await insertEvents(fixture.pool, 1, { ...waiting, topic: `'bills'` })
    await fixture.operator.pause({ topic: 'orders', key: 'free' }, { reason: 'the test' })

    const { keys, pauses, more } = await fixture.operator.blockedKeys({ topic: 'orders' })
    expect(keys.map(({ blockedBy, behind }) => [blockedBy.key, blockedBy.status, behind])).toEqual([
      ['holds', 'held', 2],
      ['waits', 'pending', 4],
    ])
    expect(Date.now() - (keys[0]?.oldestReadyAtMs ?? 0)).toBeGreaterThan(299_000)
    expect(pauses).toMatchObject([{ laneTopic: 'orders', laneKey: 'free', reason: 'the test', heldBy: 'jane' }])
    expect(more).toBe(false)
    const all = await fixture.operator.blockedKeys({ limit: 2 })
    expect([all.keys.length, all.more]).toEqual([2, true])
  })
})

describe('failures', () => {
  it('are grouped by cause, whatever ids, numbers and quoted values their texts contain', async () => {
    await using fixture = await outboxFixture()
    const errors = `case n % 3 when 0 then 'Error: order ' || n || ' is unknown'
      when 1 then 'Error: "name ' || n || '" of ' || gen_random_uuid() || ' is too long' else 'Error: no' end`
    await insertEvents(fixture.pool, 30, { ...failed, key: 'n::text', last_error: errors })
    await insertEvents(fixture.pool, 2, { ...failed, status: `'held'`, topic: `'bills'`, last_error: `'Error: no'` })
    const { groups, more } = await fixture.operator.failures()
    expect(groups.map(({ failed: count, held, topics }) => [count, held, topics])).toEqual([
      [12, 2, ['bills', 'orders']],
      [10, 0, ['orders']],
      [10, 0, ['orders']],
    ])
    expect(more).toBe(false)
    expect(new Set(groups.map(({ fingerprint }) => fingerprint)).size).toBe(3)
    expect((await fixture.operator.failures({ topic: 'bills' })).groups).toMatchObject([{ failed: 2, held: 2 }])
    expect(await fixture.operator.failures({ limit: 5 })).toMatchObject({ more: true })
  })

  it('are grouped by the innermost cause that says what failed, also in the texts of earlier versions', async () => {
    const causes = [
      'error [23505]: duplicate key value violates unique constraint "invoices_pkey"',
      'Error: amount < 0',
      'Error: amount < limit: 5',
      'Error: amount < MIN: 5',
      'QueueDoesNotExist: The specified queue does not exist.',
      'Error: cannot bill < {"status":503}',
      'Error: No answer from billing < TimeoutError: The operation was aborted due to timeout',
      'Error: No answer from mail < TimeoutError: The operation was aborted due to timeout',
      'Error: Cannot connect to billing < AggregateError [ECONNREFUSED]: ',
      'Error: The topic orders does not exist < KafkaJSProtocolError: This server does not host this topic-partition',
      'Error: Cannot publish to the exchange events < Error: Operation failed: ExchangeDeclare; 404 (NOT-FOUND)',
    ]
    const wrappers = ['', 'Error: Failed query: select\nparams: red < ', `Error: ${'a < b '.repeat(200)}< Error: c < `]
    const texts = wrappers.flatMap((wrapper) => causes.map((cause) => wrapper + cause))
    const cutBeforeTheCause = ['red', 'green', 'blue'].map((value) => `Error: Failed query: select\nparams: ${value}…`)
    await using fixture = await outboxFixture()
    for (const text of [...texts, ...cutBeforeTheCause])
      await insertEvents(fixture.pool, 1, { ...failed, last_error: `'${text}'` })

    expect(texts.map(innermostCause)).toEqual(wrappers.flatMap(() => causes))
    const { groups } = await fixture.operator.failures()
    // The statement divides no group, but the message of the third wrapper does.
    const times = (size: number): number[] => Array<number>(causes.length).fill(size)
    expect(groups.map((group) => group.failed)).toEqual([3, ...times(2), ...times(1)])
  })
})

describe('recover', () => {
  const groupOf = async (operator: Awaited<ReturnType<typeof outboxFixture>>['operator']): Promise<string> =>
    (await operator.failures()).groups[0]?.fingerprint ?? ''

  it('requeues one event of a group first and the rest in growing steps, in order', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 25, failed)
    await using _ = await fixture.polling()
    const steps: number[] = []
    const report = await fixture.operator.recover(
      { fingerprint: await groupOf(fixture.operator) },
      { growth: 4, onProgress: ({ requeued }) => steps.push(requeued) },
    )
    expect(report).toMatchObject({ end: 'done', step: 4, requeued: 25, published: 25, failedAgain: 0 })
    expect([...new Set(steps)]).toEqual([1, 5, 21, 25])
    expect(fixture.delivered).toEqual(Array.from({ length: 25 }, (__, index) => String(index + 1)))
    expect((await fixture.operator.audit()).rows.map(({ verb, affected }) => [verb, affected])).toEqual([
      ['requeue', 4],
      ['requeue', 16],
      ['requeue', 4],
      ['requeue', 1],
    ])
  })

  it('leaves out overtaken events, and otherwise reports in a dry run what is published behind them', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 3, failed)
    await insertEvents(fixture.pool, 2, published)
    const contents = await fixture.contents()
    const target = { fingerprint: await groupOf(fixture.operator) }
    expect(await fixture.operator.recover(target)).toMatchObject({ end: 'nothing', matched: 0, leftOut: 3 })
    const report = await fixture.operator.recover(target, { dryRun: true, onlyInOrder: false })
    expect(report).toMatchObject({ end: 'dry run', matched: 3, requeued: 0, laterPublished: { events: 2, keys: 1 } })
    expect(await fixture.contents()).toEqual(contents)
  })

  it('leaves out a key that is overtaken while an earlier step waits for its answer', async () => {
    await using fixture = await outboxFixture(async ({ key }) => {
      if (key === '1') await insertEvents(fixture.pool, 1, { ...published, key: `'3'` })
      return undefined
    })
    await insertEvents(fixture.pool, 3, { ...failed, key: 'n::text' })
    await using _ = await fixture.polling()
    const report = await fixture.operator.recover({ fingerprint: await groupOf(fixture.operator) })
    expect(report).toMatchObject({ end: 'done', matched: 2, requeued: 2, leftOut: 1 })
  })

  it('stops at the first event that fails again, and leaves the rest unchanged', async () => {
    await using fixture = await outboxFixture(() => rejected)
    await insertEvents(fixture.pool, 25, { ...failed, key: 'n::text' })
    await using _ = await fixture.polling({ backoffMinMs: 3_600_000, backoffMaxMs: 3_600_000 })
    const report = await fixture.operator.recover({ fingerprint: await groupOf(fixture.operator) })
    expect(report).toMatchObject({ end: 'failed again', step: 1, requeued: 1, published: 0, failedAgain: 1 })
    expect(report.causes).toHaveLength(1)
    expect(await fixture.states()).toEqual({ failed: 24, pending: 1 })
  })

  it('reaches the events that work when it is repeated, although the first event of the group still fails', async () => {
    await using fixture = await outboxFixture(({ key }) => (key === '1' ? rejected : undefined))
    await insertEvents(fixture.pool, 12, { ...failed, key: 'n::text', last_error: `'Error: the broker says no'` })
    await using _ = await fixture.polling({ maxAttempts: 1 })
    const recover = async () => fixture.operator.recover({ fingerprint: await groupOf(fixture.operator) })
    expect(await recover()).toMatchObject({ end: 'failed again', published: 0, notTried: 11 })
    expect(await recover()).toMatchObject({ end: 'failed again', matched: 12, published: 11, failedAgain: 1 })
  })

  it('keeps the order of a key whose first event has failed last', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 4, { ...failed, key: '(n % 2)::text', failed_at: `now() - n * interval '1 min'` })
    await using _ = await fixture.polling()
    await fixture.operator.recover({ fingerprint: await groupOf(fixture.operator) }, { growth: 1 })
    expect(fixture.delivered).toEqual(['2', '4', '1', '3'])
  })

  it('requeues a group in one step, also if it has more events than one filter takes', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 10_001, { ...failed, status: `'held'`, key: 'n::text' })
    const target = { fingerprint: await groupOf(fixture.operator) }
    const report = await fixture.operator.recover(target, { canary: 10_001, answerTimeoutMs: 1 })
    expect(report).toMatchObject({ end: 'no answer', step: 1, requeued: 10_001 })
    expect(report).not.toHaveProperty('notTried')
  })

  it('reports when no relay answers in time, and when it was interrupted', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 3, failed)
    const target = { fingerprint: await groupOf(fixture.operator) }
    expect(await fixture.operator.recover(target, { signal: AbortSignal.abort() })).toMatchObject({ end: 'aborted' })
    expect(await fixture.operator.recover(target, { answerTimeoutMs: 1 })).toMatchObject({
      end: 'no answer',
      requeued: 1,
    })
    expect(await fixture.states()).toEqual({ failed: 2, pending: 1 })
    expect(await fixture.operator.recover({ fingerprint: 'nothing' })).toMatchObject({ end: 'nothing', requeued: 0 })
  })

  it('reports a locked or discarded event as neither tried nor published', async () => {
    await using fixture = await outboxFixture()
    const [first] = await insertEvents(fixture.pool, 2, failed)
    const target = { fingerprint: await groupOf(fixture.operator) }
    const locker = await fixture.pool.connect()
    await locker.query('begin')
    await locker.query('select 1 from outbox.events where id = $1 for update', [first])
    const locked = await fixture.operator.recover(target, { answerTimeoutMs: 1 })
    expect(locked).toMatchObject({ end: 'no answer', requeued: 0, published: 0, failedAgain: 0 })
    await locker.query('rollback')
    locker.release()
    let told = 0
    const gone = await fixture.operator.recover(target, {
      onProgress() {
        if (told++ === 0) void fixture.operator.discard({ ids: [first ?? ''], status: ['pending'] })
      },
      canary: 1,
      answerTimeoutMs: 2000,
    })
    expect(gone).toMatchObject({ end: 'no answer', step: 2, requeued: 2, published: 0, discarded: 1 })
  })
})

describe('events', () => {
  it('are listed in pages, newest first, without repeats', async () => {
    await using fixture = await outboxFixture()
    const ids = await insertEvents(fixture.pool, 25, {})
    await insertEvents(fixture.pool, 5, { ...published, topic: `'bills'` })
    const seen: string[] = []
    let before: string | undefined
    for (let pages = 0; pages < 10; pages++) {
      const page = await fixture.operator.events(
        { status: 'pending' },
        { limit: 10, ...(before === undefined ? {} : { before }) },
      )
      seen.push(...page.rows.map(({ id }) => id))
      if (page.nextBefore === null) break
      before = page.nextBefore
    }
    expect(seen).toEqual(ids.toReversed())
    expect((await fixture.operator.events()).rows).toHaveLength(30)
    expect((await fixture.operator.events({ topic: 'bills', status: ['published'] })).rows).toHaveLength(5)
    await expect(fixture.operator.events({}, { limit: 0 })).rejects.toMatchObject({ code: 'OPTIONS_INVALID' })
    await expect(fixture.operator.events({ ids: ['1'] } as object)).rejects.toMatchObject({ code: 'OPTIONS_INVALID' })
  })

  it('are on the first page, although they are behind 10,000 newer rows', async () => {
    await using fixture = await outboxFixture()
    const [rare] = await insertEvents(fixture.pool, 1, { type: `'rare'` })
    await insertEvents(fixture.pool, 10_005, published)
    const { rows, nextBefore } = await fixture.operator.events({ type: 'rare' })
    expect([rows.map(({ id }) => id), nextBefore]).toEqual([[rare], null])
  })

  it('are found completely through the indexes, in every state and ordering, and behind a backlog', async () => {
    await using fixture = await outboxFixture()
    const { pool, operator } = fixture
    const key = randomBytes(768).toString('base64')
    const scheduled = { status: `'scheduled'`, available_at: `'infinity'` }
    const ofKey = { key: `'${key}'`, topic: `'t' || n % 2`, ordering: `(array['key', 'total', 'none'])[n]` }
    for (const state of [{}, published, failed, { status: `'held'` }, { ...failed, status: `'held'` }, scheduled])
      await insertEvents(pool, 3, { ...state, ...ofKey })
    const filters: [ListFilter, where: string][] = [
      [{ key }, 'true'],
      [{ key, topic: 't1', status: 'published' }, `topic = 't1' and status = 'published'`],
      [{ key, topic: 't1', status: ['pending', 'held'] }, `topic = 't1' and status in ('pending', 'held')`],
      [{ status: 'held' }, `status = 'held'`],
      [{ status: ['failed', 'scheduled'] }, `status in ('failed', 'scheduled')`],
      [{ failedAfter: new Date(0) }, 'failed_at is not null'],
      [{ publishedTo: new Date() }, 'published_at is not null'],
    ]
    async function expectAllPages(): Promise<void> {
      for (const [filter, where] of filters) {
        const { rows } = await pool.query(`select id from outbox.events where key <> 'k' and ${where} order by id desc`)
        const first = await scanEvents(fixture.watched, filter, { limit: 1 })
        const rest = await scanEvents(fixture.watched, filter, { before: first.nextBefore ?? '' })
        expect([[...first.rows, ...rest.rows], rest.nextBefore], where).toMatchObject([rows, null])
      }
      expect(await operator.erase({ topic: 't1', key }, { dryRun: true })).toMatchObject({ matched: 2, skipped: 10 })
    }
    await expectAllPages()
    await pool.query(createKeyIndexSql(namesOf('outbox')))
    await expectAllPages()
    await pool.query('alter sequence outbox.events_id_seq restart 1000000')
    await insertEvents(pool, 10_005, {})
    await expectAllPages()
  })

  it('that wait are found by their key, however many are newer', async () => {
    await using fixture = await outboxFixture()
    const { operator } = fixture
    const waiting = await insertEvents(fixture.pool, 2, { key: `'order-7'` })
    const [broken] = await insertEvents(fixture.pool, 1, { ...failed, last_error: `'no address'` })
    await insertEvents(fixture.pool, 10_005, published)
    const ids = (events: readonly { readonly id: string }[]): string[] => events.map(({ id }) => id)
    const ofKey = { topic: 'orders', key: 'order-7', status: ['pending', 'held'] } as const
    expect(ids((await operator.events(ofKey)).rows)).toEqual(waiting.toReversed())
    expect(ids((await operator.events(ofKey, { before: waiting[1] ?? '' })).rows)).toEqual([waiting[0]])

    const found = await operator.find('order-7')
    expect(ids(found)).toEqual(waiting.toReversed())
    expect(ids(await operator.find(found[0]?.eventId ?? ''))).toEqual([waiting[1]])
    expect(ids(await operator.find(waiting[0] ?? ''))).toEqual([waiting[0]])
    expect(ids(await operator.find('no addr'))).toEqual([broken])
    expect(await operator.find('orders')).toHaveLength(50)
    expect(await operator.find('nothing')).toEqual([])
  })
})

describe('relays', () => {
  it('are listed with their slots, topics and last status, dead ones too', async () => {
    await using fixture = await outboxFixture()
    await using _ = await fixture.polling({ topics: ['orders'], maxAttempts: Infinity })
    await fixture.pool.query(`insert into outbox.relays (id, relay_group, host, pid, version, expires_at)
      values ('gone', 'default', 'h', 1, '0', now() - interval '1 minute')`)
    expect(await fixture.operator.relays()).toMatchObject([
      { live: true, slots: 256, topics: ['orders'], pid: process.pid, state: { maxAttempts: null, unavailable: [] } },
      { relay: 'gone', live: false, slots: 0, state: {} },
    ])
  })
})

describe('the audit log', () => {
  it('is read in pages, latest first', async () => {
    await using fixture = await outboxFixture()
    for (const topic of ['a', 'b', 'c']) await fixture.operator.pause({ topic }, { reason: 'the test' })
    const { rows, nextBefore } = await fixture.operator.audit({ limit: 2 })
    expect(rows.map(({ verb, filter }) => [verb, filter])).toEqual([
      ['hold', { topic: 'c' }],
      ['hold', { topic: 'b' }],
    ])
    expect(await fixture.operator.audit({ limit: 2, before: nextBefore ?? '' })).toMatchObject({
      rows: [{ filter: { topic: 'a' }, actor: 'jane', affected: 1 }],
      nextBefore: null,
    })
  })
})
