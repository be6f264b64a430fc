import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { createOutbox, fromPg, type Operator } from '../../../src/index.ts'
import { failed, insertEvents, type OutboxFixture, outboxFixture, published } from '../../support/outbox-fixture.ts'
import { stopAtAudit } from '../../support/stopped-verb.ts'

const inAnHour = new Date(Date.now() + 3_600_000)

const verbs: readonly (readonly [string, (operator: Operator, dryRun: boolean) => Promise<unknown>])[] = [
  ['requeue', (operator, dryRun) => operator.requeue({ topic: 'orders' }, { dryRun })],
  ['discard', (operator, dryRun) => operator.discard({ status: ['failed', 'pending', 'scheduled'] }, { dryRun })],
  ['erase', (operator, dryRun) => operator.erase({ topic: 'orders' }, { dryRun })],
  ['reschedule', (operator, dryRun) => operator.reschedule({ topic: 'orders' }, { dryRun, at: inAnHour })],
  ['replay', (operator, dryRun) => operator.replay({ topic: 'orders' }, { dryRun })],
  ['hold', (operator, dryRun) => operator.pause({ topic: 'orders', key: 'a' }, { reason: 'the test', dryRun })],
  ['release', (operator, dryRun) => operator.resume({ topic: 'held' }, { dryRun })],
  ['purge', (operator, dryRun) => operator.purge({ retainPublishedMs: 1000, dryRun })],
  ['setOrdering', (operator, dryRun) => operator.setOrdering('none', { dryRun, force: true })],
]

async function filledFixture(): Promise<OutboxFixture> {
  const fixture = await outboxFixture()
  await fixture.operator.pause({ topic: 'held' }, { reason: 'the test' })
  await insertEvents(fixture.pool, 3, { ...failed, key: `'failed'` })
  await insertEvents(fixture.pool, 3, published)
  await insertEvents(fixture.pool, 3, {})
  await insertEvents(fixture.pool, 3, { status: `'scheduled'`, available_at: `now() + interval '1 minute'` })
  return fixture
}

describe.each(verbs)('%s', (verb, run) => {
  it('writes nothing in a dry run, and reports there what it would do', async () => {
    await using fixture = await filledFixture()
    // Where nothing can be written, not even a row can be locked.
    const pool = new pg.Pool({ connectionString: fixture.url, options: '-c default_transaction_read_only=on' })
    const readOnly = createOutbox({ client: fromPg(pool) }).operator({ actor: 'jane' })
    const contents = await fixture.contents()
    const foreseen = { ...((await run(readOnly, true)) as object), action: '', dryRun: false, publishedTo: '' }
    await pool.end()
    const done = { ...((await run(fixture.operator, false)) as object), action: '', publishedTo: '' }
    expect(done).toEqual(foreseen)
    expect(await fixture.contents()).not.toEqual(contents)
  })

  it('records its operator in the audit log, and nothing when nothing changed', async () => {
    await using fixture = await filledFixture()
    const { action } = (await run(fixture.operator, false)) as { action: string }
    const audit = `select actor, verb, affected > 0 did from outbox.audit where action = $1`
    expect((await fixture.pool.query(audit, [action])).rows).toEqual([{ actor: 'jane', verb, did: true }])
    await fixture.pool.query('truncate outbox.events')
    const again = (await run(fixture.operator, false)) as { action: string }
    expect((await fixture.pool.query(audit, [again.action])).rows).toEqual([])
  })

  it('explains what to do when the outbox does not exist', async () => {
    await using fixture = await outboxFixture()
    await fixture.pool.query('drop schema outbox cascade')
    await expect(run(fixture.operator, false)).rejects.toMatchObject({
      code: 'SCHEMA_MISSING',
      message: expect.stringContaining('outbox.migrate()') as unknown,
    })
  })
})

describe('operator actions', () => {
  it('need the name of an operator for the audit log', async () => {
    await using fixture = await outboxFixture()
    expect(() => fixture.outbox.operator({} as never)).toThrow(
      expect.objectContaining({ code: 'OPTIONS_INVALID' }) as never,
    )
  })

  it('show an example of an argument that is missing', async () => {
    await using fixture = await outboxFixture()
    const { outbox, operator } = fixture
    const none = undefined as never
    const calls: readonly (readonly [() => unknown, string])[] = [
      [() => outbox.operator(none), "options must be an object, as in { actor: 'your name' }"],
      [() => outbox.operator({} as never), "actor is required, as in { actor: 'your name' }"],
      [() => operator.pause({ topic: 'orders' }, none), 'options must be an object, as in { reason: '],
      [() => operator.resume(none), "target must be an object, as in { topic: 'orders' }"],
      [() => operator.reschedule({ topic: 'orders' }, none), "options must be an object, as in { at: 'now' }"],
      [() => operator.requeue(none), "filter must be an object, as in { topic: 'orders' }"],
      [() => operator.requeue({ topic: 'orders' }, null as never), 'options must be an object'],
      [() => operator.recover(none), 'target must be an object, as in { fingerprint: '],
      [() => operator.why(none), "event must be an object, as in { id: '12' }"],
      [() => operator.verify(none), 'reader is required'],
    ]
    for (const [call, message] of calls) await expect(Promise.resolve().then(call)).rejects.toThrow(message)
  })

  it('ignore a field that is undefined, and obey the one next to it', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, failed)
    const { operator } = fixture
    const { event } = await operator.why({ id: '1' })
    const reference = { id: undefined, key: undefined, eventId: event?.eventId } as never
    expect(await operator.why(reference)).toMatchObject({ state: 'failed' })
    expect(await operator.content(reference)).toBeDefined()
    await operator.pause({ lane: undefined, topic: 'orders' }, { reason: 'a test' })
    expect(await operator.resume({ topic: 'orders' })).toMatchObject({ changed: true })
  })

  it('are refused with all mistakes of the filter and the options in one error', async () => {
    await using fixture = await outboxFixture()
    const options = { batchSize: Number.NaN, dryrun: true, signal: 5, onProgress: 'yes' }
    await expect(fixture.operator.requeue({ topc: 'orders' } as never, options as never)).rejects.toMatchObject({
      code: 'OPTIONS_INVALID',
      problems: ['filter.topc', 'batchSize', 'dryrun', 'signal', 'onProgress'].map((path) => ({ path })),
    })
    await expect(fixture.operator.requeue({})).rejects.toMatchObject({ code: 'FILTER_EMPTY' })
    await expect(fixture.operator.reschedule({}, { at: 'now' })).rejects.toMatchObject({ code: 'FILTER_EMPTY' })
    await expect(fixture.operator.replay({})).rejects.toMatchObject({ code: 'FILTER_EMPTY' })
    await expect(fixture.operator.discard({})).rejects.toMatchObject({ code: 'FILTER_EMPTY' })
  })

  it('wake relays that would not have polled for a minute', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, failed)
    await using _ = await fixture.polling({ pollMinMs: 60_000, pollMaxMs: 60_000 })
    await fixture.operator.requeue({ topic: 'orders' })
    await fixture.deliveries(1)
  })

  it('cancel a statement that takes too long, roll it back, and can be called again', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, failed)
    const audit = await stopAtAudit(fixture)
    const hurried = fixture.outbox.operator({ actor: 'joe', statementTimeoutMs: 100 })
    await expect(hurried.requeue({ topic: 'orders' })).rejects.toMatchObject({ code: 'STATEMENT_TIMEOUT' })
    expect(await fixture.states()).toEqual({ failed: 1 })
    await audit.letGo()
    expect(await fixture.operator.requeue({ topic: 'orders' })).toMatchObject({ changed: 1 })
  })

  it('keep no connection open between two calls', async () => {
    await using fixture = await outboxFixture()
    let open = 0
    const client = fromPg(fixture.pool)
    const operator = createOutbox({
      client: {
        ...client,
        async connect() {
          const connection = await client.connect()
          open += 1
          return {
            ...connection,
            async close() {
              open -= 1
              await connection.close()
            },
          }
        },
      },
    }).operator({ actor: 'jane' })
    await operator.counts()
    await operator.requeue({ topic: 'orders' })
    await fixture.pool.query('drop table outbox.failures')
    await expect(operator.requeue({ topic: 'orders' })).rejects.toMatchObject({ code: 'SCHEMA_MISSING' })
    expect(open).toBe(0)
  })
})
