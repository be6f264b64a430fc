import { randomUUID } from 'node:crypto'
import pg from 'pg'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { diagnose } from '../../../src/entries/doctor.ts'
import { relayMany } from '../../../src/entries/many.ts'
import { createInbox, createOutbox, fromPg } from '../../../src/index.ts'
import { awaitStandbyStatement, standbyStatement } from '../../../src/postgres/connection/standby.sql.ts'
import { type AbsentStandby, absentStandby, commitLocally } from '../../support/absent-standby.ts'
import { aroundStatements } from '../../support/around-statements.ts'
import { message } from '../../support/consumer-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

let standby: AbsentStandby
beforeAll(async () => {
  standby = await absentStandby({ wal_level: 'logical' })
})
afterEach(() => standby.comeBack())
afterAll(() => standby[Symbol.asyncDispose]())

function poolOf(connectionString: string, options = ''): pg.Pool {
  const pool = new pg.Pool({ connectionString, options }).on('error', () => undefined)
  onTestFinished(() => pool.end())
  return pool
}

async function restart(): Promise<void> {
  await standby.server.kill()
  await standby.server.restart()
}

/** A relay stores where a new topic begins. That commit would also wait for the standby, and hide a missing wait. */
async function outboxWithTopic() {
  const fixture = await standby.anOutbox()
  await fixture.pool.query(`select outbox.enqueue('orders', 'earlier')`)
  await fixture.relay({ publisher: testPublisher((run) => ({ acknowledged: run.length })) }).drain()
  return fixture
}

describe('a restart makes a commit visible that the synchronous standby never got', () => {
  it('a running relay publishes it only when the standby is back, and leaves one commit on the server meanwhile', async () => {
    const fixture = await outboxWithTopic()
    const relay = await fixture.polling({ statementTimeoutMs: 1000 })
    await standby.leave()
    const insert = `insert into outbox.events (topic, key, payload) values ('orders', 'a', 'unconfirmed')`
    const writing = fixture.pool.query(insert).catch((error: unknown) => error)
    await expect.poll(() => standby.waiting()).toBe(1)
    await restart()
    expect(await writing).toBeInstanceOf(Error)
    await expect.poll(() => String(relay.health().database.cause)).toMatch(/A commit has waited [4-9] s/)
    expect([fixture.delivered, await standby.waiting(), relay.health().leaseHolds]).toEqual([[], 1, true])
    await standby.comeBack()
    expect(await fixture.deliveries(1)).toContain('unconfirmed')
  })

  it.for(['relay', 'relayMany'])(
    'a %s that starts afterwards publishes it only when the standby is back',
    async (kind) => {
      const fixture = await outboxWithTopic()
      await standby.leave()
      await commitLocally(fixture.pool, `select outbox.enqueue('orders', 'a')`)
      let published = 0
      const publisher = testPublisher((run) => ((published += run.length), { acknowledged: run.length }))
      const outboxes = [{ client: fromPg(fixture.pool), schema: 'outbox' }]
      const relay = kind === 'relay' ? fixture.relay({ publisher }) : relayMany({ outboxes, publisher })
      onTestFinished(() => standby.comeBack().then(() => relay.stop()))
      await relay.start()
      await expect.poll(async () => published > 0 || (await standby.waiting()) === 1).toBe(true)
      expect(published).toBe(0)
      await standby.comeBack()
      await expect.poll(() => published).toBe(1)
    },
  )

  it.for(['on', 'off'])(
    'a replica with synchronous_commit = %s acknowledges the duplicate of that message only when the standby is back',
    async (setting) => {
      const fixture = await standby.anInbox()
      const client = fromPg(poolOf(fixture.url, `-c synchronous_commit=${setting}`))
      const replica = await fixture.started({ client, handlers: { orders: () => undefined }, statementTimeoutMs: 1000 })
      onTestFinished(() => replica.stop({ graceMs: 0 }))
      await replica.store([message('a1')])
      await replica.drain()
      await standby.leave()
      let isAcknowledged = false
      const stored = replica.store([message('a2')]).then(() => (isAcknowledged = true))
      await expect.poll(() => standby.waiting()).toBe(1)
      await restart()
      const cause = (): string => String(replica.health().receiver.cause)
      await expect.poll(() => isAcknowledged || /A commit has waited [4-9] s/.test(cause())).toBe(true)
      expect([isAcknowledged, Object.keys(await fixture.rows())]).toEqual([false, ['a1', 'a2']])
      // The inbox's relay has noticed the restart too, and may have its own commit.
      expect(await standby.waiting()).toBeLessThanOrEqual(2)
      await standby.comeBack()
      await stored
    },
  )
})

describe('a duplicate whose first copy only the primary has', () => {
  it.for(['on', 'off'])(
    'is acknowledged only when the standby is back, with synchronous_commit = %s',
    async (setting) => {
      const fixture = await standby.anInbox()
      const replica = await fixture.started({ client: fromPg(poolOf(fixture.url, `-c synchronous_commit=${setting}`)) })
      onTestFinished(() => replica.stop({ graceMs: 0 }))
      const first = message('a1')
      await replica.store([first])
      await replica.drain()
      await standby.leave()
      let isAcknowledged = false
      const stored = replica.store([first]).then(() => (isAcknowledged = true))
      await expect.poll(async () => isAcknowledged || (await standby.waiting()) === 1).toBe(true)
      expect(isAcknowledged).toBe(false)
      await standby.comeBack()
      await stored
    },
  )

  it('lets the transaction of processOnce commit only when the standby is back', async () => {
    const fixture = await standby.anOutbox()
    const inbox = createInbox({ client: fromPg(fixture.pool) })
    const claim = { consumer: 'billing', eventId: randomUUID() }
    await standby.leave()
    await commitLocally(fixture.pool, `insert into outbox.processed_events values ('billing', '${claim.eventId}')`)
    let hasCommitted = false
    const processing = fixture.outbox
      .transaction((tx) => inbox.processOnce(tx, claim, () => expect.fail('the effect ran')))
      .finally(() => (hasCommitted = true))
    await expect.poll(async () => hasCommitted || (await standby.waiting()) === 1).toBe(true)
    expect(hasCommitted).toBe(false)
    await standby.comeBack()
    expect(await processing).toEqual({ duplicate: true })
  })
})

describe('the wait for the standby', () => {
  it('is left out if a batch has a new message, whose commit has already waited', async () => {
    const fixture = await standby.anInbox()
    let waits = 0
    const client = aroundStatements(fromPg(fixture.pool), (statement, run) => {
      waits += Number(statement.text === standbyStatement().text)
      return run()
    })
    const replica = await fixture.started({ client })
    const [first, second] = [message('a1'), message('a2')]
    await replica.drain()
    waits = 0
    await replica.store([first])
    await replica.store([first, second])
    expect(waits).toBe(0)
    await replica.store([first, second])
    expect(waits).toBe(1)
  })

  it.for([
    ['without_plpgsql', 'usage on language plpgsql'],
    ['without_messages', 'execute on function pg_logical_emit_message(boolean, text, text, boolean)'],
  ])('needs a right that the role %s lacks, which is refused with a grant that works', async ([role = '', right]) => {
    const fixture = await standby.anOutbox()
    await fixture.pool.query(`revoke ${right} from public; create role ${role};
      grant all on schema outbox to ${role}; grant all on all tables in schema outbox to ${role}`)
    const client = fromPg(poolOf(fixture.url, `-c role=${role}`))
    await using outbox = createOutbox({ client })
    const claim = { consumer: 'billing', eventId: randomUUID() }
    const process = () => outbox.transaction((tx) => createInbox({ client }).processOnce(tx, claim, () => undefined))
    const relay = () => outbox.relay({ publisher: testPublisher((run) => ({ acknowledged: run.length })) })
    await process()
    await standby.leave()
    const denied = { code: 'SCHEMA_DENIED', message: expect.stringContaining(`to ${role};`) as string }
    await expect(relay().drain()).rejects.toMatchObject(denied)
    await expect(process()).rejects.toMatchObject(denied)
    const { findings } = await diagnose({ client: fromPg(fixture.pool), roles: [{ role, use: 'relay' }] })
    const grants = findings.find(({ id, severity }) => id === 'rights' && severity === 'error')?.fix?.lines ?? []
    await commitLocally(fixture.pool, grants.join(';'))
    const started = relay()
    await started.start()
    await standby.comeBack()
    await started.stop()
  })

  it('is kept for a role that has lost only rights which the wait does not use', async () => {
    const url = await standby.server.createDatabase()
    await poolOf(url).query(`create role with_few_rights; revoke select on pg_proc from public;
      revoke execute on function pg_logical_emit_message(boolean, text, bytea, boolean) from public`)
    await standby.leave()
    const { rows } = await poolOf(url, '-c role=with_few_rights').query(
      { text: standbyStatement().text, rowMode: 'array' },
      [null],
    )
    expect(rows).toEqual([[null, null]])
  })

  it('locks no table, and writes nothing that logical replication passes on', async () => {
    const pool = poolOf(await standby.server.createDatabase())
    await pool.query('create publication everything for all tables')
    await pool.query(`select pg_create_logical_replication_slot('reader', 'pgoutput')`)
    await standby.leave()
    const waiting = pool.query(awaitStandbyStatement.text)
    await expect.poll(() => standby.waiting()).toBe(1)
    const locks = await pool.query(
      `select from pg_locks join pg_stat_activity using (pid) where wait_event = 'SyncRep' and relation is not null`,
    )
    await standby.comeBack()
    await waiting
    await pool.query(`select pg_logical_emit_message(true, 'of the application', '')`)
    const { rows } = await pool.query<{ data: Buffer }>(
      `select data from pg_logical_slot_get_binary_changes('reader', null, null, 'proto_version', '1', 'publication_names', 'everything', 'messages', 'true')`,
    )
    await pool.query(`select pg_drop_replication_slot('reader')`)
    // The first byte is the kind of a message. Older servers also send the begin and the commit of an empty transaction.
    const changes = rows.map(({ data }) => data.toString('latin1')).filter((text) => !/^[BC]/.test(text))
    expect([locks.rowCount, changes]).toEqual([0, [expect.stringContaining('of the application')]])
  })
})
