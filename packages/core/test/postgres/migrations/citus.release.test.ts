import { randomUUID } from 'node:crypto'
import { citusAvailable, type CitusCluster, type CitusNode, startCitus } from '@inorder/harness'
import pg from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { diagnose } from '../../../src/entries/doctor.ts'
import { readMigrationStatus } from '../../../src/operate/doctor/diagnose.ts'
import { overview } from '../../../src/entries/watch.ts'
import { createInbox, createMigrator, createOutbox, fromPg } from '../../../src/index.ts'
import {
  type ConsumerFixture,
  consumerFixture,
  effect,
  labelOf,
  message,
  type Options,
  type Tx,
} from '../../support/consumer-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

const publisher = testPublisher((run) => Promise.resolve({ acknowledged: run.length }))
const quickRetries = { backoffMinMs: 20, backoffMaxMs: 100 }

let citus: CitusCluster
let fixture: ConsumerFixture

/** Connects as an ordinary role: `owner` has created the tables, and `app` may only use them. */
function clientOf(role: 'owner' | 'app', node = citus.coordinator, options = '') {
  const connectionString = Object.assign(new URL(node.url()), { username: role }).href
  const pool = new pg.Pool({ connectionString, options, max: 20 }).on('error', () => undefined)
  onTestFinished(() => pool.end())
  return fromPg(pool)
}

function started(options: Options = {}) {
  const client = clientOf('app')
  return fixture.started({ client, db: client.db as pg.Pool, ...quickRetries, ...options })
}

async function count(node: CitusNode, rows: string): Promise<number> {
  return (await node.query(`select from ${rows}`)).length
}

async function workerOf(label: string): Promise<CitusNode> {
  const [placement] = await citus.coordinator.query<{ nodeport: number }>(
    "select nodeport from pg_dist_shard_placement where shardid = get_shard_id_for_distribution_column('effects', $1::text)",
    [label],
  )
  return citus.workers.find(({ port }) => port === placement?.nodeport) as CitusNode
}

/** Leaves the next commit recorded on the coordinator, but only prepared on the worker, which crashes between the two phases. */
async function crashBetweenPhases(worker: CitusNode, commit: () => void): Promise<void> {
  const awaitStandby = async (name: string): Promise<void> => {
    await citus.coordinator.query(`alter system set synchronous_standby_names = '${name}'`)
    await citus.coordinator.query('select pg_reload_conf()')
  }
  await awaitStandby('absent')
  // The setting has taken effect when one of these writes waits for the standby.
  const probes: Promise<unknown>[] = []
  await vi.waitUntil(() => {
    probes.push(citus.coordinator.query("select pg_logical_emit_message(true, 'probe', '')"))
    return count(citus.coordinator, "pg_stat_activity where wait_event = 'SyncRep'")
  }, 30_000)
  commit()
  await vi.waitUntil(
    () => count(citus.coordinator, "pg_stat_activity where wait_event = 'SyncRep' and query ~* 'commit'"),
    30_000,
  )
  await worker.kill()
  await awaitStandby('')
  await Promise.all([worker.restart(), ...probes])
}

const untilRefusals = (text: string, times: number) =>
  fixture.when(
    () =>
      fixture.signals.filter((each) => each.kind === 'published' && String(each.failure?.cause).includes(text))
        .length >= times,
  )

describe.skipIf(!citusAvailable())('on Citus', () => {
  beforeAll(async () => {
    citus = await startCitus(
      { settings: { 'citus.recover_2pc_interval': '-1', log_connections: 'on' } },
      { max_connections: '60' },
    )
    await citus.coordinator.query(`create role owner login; create role app login; grant create on database postgres to owner;
      create table effects (position bigserial, label text); select create_distributed_table('effects', 'label');
      grant all on effects to app; grant all on sequence effects_position_seq to app`)
  })
  afterAll(() => citus.stop())
  beforeEach(async () => {
    fixture = await consumerFixture(citus.coordinator.url())
    for (const [schema, kind] of [
      ['outbox', 'outbox'],
      ['inbox_billing', 'inbox'],
    ] as const) {
      const migrator = createMigrator({ client: clientOf('owner'), schema, kind })
      // The grants come first, so that the role has none for the tables of the step.
      await fixture.pool.query(`set local role owner; ${migrator.migrationSql()}
        grant usage on schema ${schema} to app; grant all on all tables in schema ${schema} to app`)
      expect(await migrator.migrate()).toEqual({ applied: ['citus'] })
      expect(await migrator.migrate()).toEqual({ applied: [] })
    }
    await fixture.pool.query('select recover_prepared_transactions()')
  })
  afterEach(async () => {
    await fixture[Symbol.asyncDispose]()
    await citus.coordinator.query('select recover_prepared_transactions()')
    await citus.coordinator.query('drop schema outbox, inbox_billing cascade; truncate effects')
  })

  test.each(['outbox', 'inbox'] as const)(
    'an %s that has the step for Citus gets the step 0008-less-wal',
    async (kind) => {
      const schema = kind === 'inbox' ? 'inbox_billing' : 'outbox'
      await fixture.pool.query(`delete from ${schema}.migrations where name = '0008-less-wal';
      alter table ${schema}.events reset (toast_tuple_target), alter event_id set default gen_random_uuid()`)
      const migrator = createMigrator({ client: clientOf('owner'), schema, kind })
      expect(await migrator.migrate()).toEqual({ applied: ['0008-less-wal'] })
      const { rows } = await fixture.pool.query(`insert into ${schema}.events (topic) values ('orders')
      returning substr(event_id::text, 15, 1) version, (select 'toast_tuple_target=512' = any(reloptions) from pg_class where oid = events.tableoid) "isSet"`)
      expect(rows).toEqual([{ version: kind === 'inbox' ? '4' : '7', isSet: true }])
    },
  )

  const client = fromPg(new pg.Pool())
  test.each<[string, number, (tx: Tx) => unknown]>([
    ['no event', 0, () => undefined],
    ['enqueue', 1, (tx) => createOutbox({ client }).enqueue(tx, { topic: 'orders', key: 'a', payload: {} })],
    ['the SQL function enqueue', 1, (tx) => tx.query("select outbox.enqueue('orders', 'a', '{}')")],
    [
      'processOnce',
      1,
      (tx) => createInbox({ client }).processOnce(tx, { consumer: 'mail', eventId: randomUUID() }, () => undefined),
    ],
  ])('a write to one worker with %s prepares %i transactions', async (_, prepared, write) => {
    await using outbox = createOutbox({ client: clientOf('app') })
    await outbox.transaction(async (tx) => {
      await tx.query("insert into effects (label) values ('a1')")
      await write(tx)
    })
    expect(await count(citus.coordinator, 'pg_dist_transaction')).toBe(prepared)
  })

  test.each(['enqueue', 'the SQL function enqueue'])(
    'the events of %s follow the updates of a distributed row, although the writer that enqueues first commits last',
    async (through) => {
      await fixture.pool.query("insert into effects (position, label) values (0, 'a1')")
      await using outbox = createOutbox({ client: clientOf('app') })
      const enqueue = (tx: Tx, type: string): Promise<unknown> =>
        through === 'enqueue'
          ? outbox.enqueue(tx, { topic: 'orders', key: 'a', type, payload: {} })
          : tx.query("select outbox.enqueue('orders', 'a', '{}', $1)", [type])
      const update = (tx: Tx) => tx.query("update effects set position = position + 1 where label = 'a1'")
      const worker = await workerOf('a1')

      await outbox.transaction(async (last) => {
        await enqueue(last, 'cancelled')
        const { waiting } = await outbox.transaction(async (first) => {
          await enqueue(first, 'paid')
          await update(first)
          // The worker passes the row's lock on, so the event on the coordinator must be visible by then.
          const waiting = update(last)
          await vi.waitUntil(() => count(worker, 'pg_locks where not granted'), 30_000)
          return { waiting }
        })
        await waiting
      })

      const published: unknown[] = []
      const recording = testPublisher((run) => {
        published.push(...run.map(({ type }) => type))
        return Promise.resolve({ acknowledged: run.length })
      })
      await outbox.relay({ publisher: recording }).start()
      await vi.waitUntil(() => published.length >= 2, 30_000)
      expect(published).toEqual(['paid', 'cancelled'])
    },
  )

  test.each<[string, Options, string?]>([
    ['by default', {}],
    ['in shared transactions', { keysPerTransaction: 10, eventsPerTransaction: 10 }],
    ['under repeatable read', { isolationLevel: 'repeatable read' }],
    ['if the worker has no shard of the probe', {}, "select undistribute_table('inbox_billing.citus_probe')"],
  ])('a handler waits until the previous effect of its key is visible, %s', async (_, options, setUp = '') => {
    await fixture.pool.query(setUp)
    let commit: (() => void) | undefined
    const replica = await started({
      ...options,
      maxAttempts: 1,
      handlers: {
        async orders(event, context) {
          await effect(event, context)
          if (labelOf(event) === 'a1') await new Promise<void>((resolve) => (commit = resolve))
        },
      },
    })
    await replica.store([message('a1')])
    await crashBetweenPhases(await workerOf('a1'), await vi.waitUntil(() => commit, 30_000))
    await replica.store([message('a2'), message('b1')])
    await untilRefusals('not yet visible', 1)
    await fixture.when(() => replica.counts().handled === 2)
    expect(await fixture.effects()).toEqual(['b1'])

    await citus.coordinator.query('select recover_prepared_transactions()')
    await fixture.when(() => replica.counts().handled === 3)
    expect(await fixture.effects()).toEqual(['a1', 'b1', 'a2'])
  })

  test.each([
    ['is down costs no attempt', 'kill', 'restart', 'connection to the remote node', 0],
    ['hangs costs one attempt', 'pause', 'resume', 'does not answer', 1],
  ] as const)('a worker that %s', async (_, begin, end, error, attempts) => {
    const worker = await workerOf('a1')
    const replica = await started({ maxAttempts: 2, handlerTimeoutMs: 4000 })
    await worker[begin]()
    await replica.store([message('a1')])
    await untilRefusals(error, 3)
    const { findings } = await diagnose({ client: clientOf('app'), schema: 'inbox_billing' })
    await worker[end]()
    const address = `127.0.0.1:${String(worker.port)}`
    expect(findings.filter(({ evidence }) => 'worker' in evidence)).toMatchObject([{ evidence: { worker: address } }])
    expect(findings.filter(({ id }) => id === 'connections')).toMatchObject([
      { severity: 'info', what: expect.stringContaining(`Not checked for the Citus worker ${address}`) as string },
    ])
    await fixture.when(() => replica.counts().handled === 1)
    expect(await fixture.rows()).toMatchObject({ a1: { attempts } })
  })

  // In the first two cases the handler throws XX000 or 3B001, which a fault of its own can cause too.
  test.each([
    ['before a savepoint', 1, 'select', 'savepoint nested'],
    ['before a savepoint is released', 1, 'savepoint nested', 'release savepoint nested'],
    ['before a write inside a savepoint', 0, 'savepoint nested', "update effects set position = 0 where label = 'a1'"],
  ])('a worker that crashes %s costs %i of the attempts, and doubles no effect', async (_, attempts, before, after) => {
    const crashing = [await workerOf('a1')]
    const replica = await started({
      handlers: {
        async orders(event, context) {
          const [{ tx }, worker] = [context, crashing.pop()]
          await effect(event, context)
          await tx.query(before)
          await worker?.kill()
          await worker?.restart()
          // The nested transactions of database libraries do the same.
          await tx.query(after).catch(async (error: unknown) => {
            if (before !== 'select') await tx.query('rollback to savepoint nested')
            throw error
          })
        },
      },
    })
    await replica.store([message('a1')])
    await fixture.when(() => replica.counts().handled === 1)
    expect(await fixture.rows()).toMatchObject({ a1: { attempts } })
    expect(await fixture.effects()).toEqual(['a1'])
  })

  async function cures(): Promise<unknown[]> {
    const { findings } = await diagnose({ client: clientOf('app'), schema: 'inbox_billing' })
    return findings.flatMap(({ id, fix }) => (id === 'connections' ? (fix?.lines[0] ?? []) : []))
  }

  test("the doctor warns if the replicas can take more than Citus's own limit for clients", async () => {
    const change = async (command: string): Promise<void> => {
      await citus.coordinator.query(`alter system ${command}`)
      await citus.coordinator.query('select pg_reload_conf()')
    }
    onTestFinished(() => change('reset citus.max_client_connections'))
    await started()
    await change('set citus.max_client_connections = 25')
    await expect.poll(cures).toEqual([expect.stringContaining('Raise citus.max_client_connections to at least')])
  })

  test('the doctor warns of a worker that has fewer connections than the replicas can take', async () => {
    await started()
    expect(await cures()).toEqual([])
    for (let replicas = 1; replicas < 4; replicas++) await started()
    await expect.poll(cures).toEqual([expect.stringContaining('Raise max_connections of the Citus workers')])
  })

  test('the check of the previous effect opens no connection for each event', async () => {
    const logins = (): number => citus.workers.flatMap((each) => each.log().match(/authorized: user=app/g) ?? []).length
    const before = logins()
    const replica = await started({ concurrency: 1 })
    await replica.store(Array.from({ length: 100 }, (_, index) => message(`a${String(index)}`)))
    await replica.drain()
    expect(logins() - before).toBeGreaterThan(0)
    expect(logins() - before).toBeLessThan(20)
  })

  test('the note of a commit is deleted with an event of its key, unless Citus has yet to confirm that commit', async () => {
    const replica = await started()
    await replica.store([message('a1')])
    await replica.drain()
    await fixture.pool.query('select recover_prepared_transactions()')
    await replica.store([message('b1')])
    await replica.drain()
    await fixture.pool.query('delete from inbox_billing.events')
    expect(await count(citus.coordinator, 'inbox_billing.citus_commits')).toBe(1)
  })

  async function reportsOf(given: ReturnType<typeof clientOf>, schema = 'outbox') {
    const notices: string[] = []
    await using outbox = createOutbox({ client: given, schema })
    await outbox.relay({ publisher, onSignal: (each) => each.kind === 'notice' && notices.push(each.fix) }).start()
    const { findings } = await diagnose({ client: given, schema })
    const { optional: missing = [], state, warning } = await readMigrationStatus({ client: given, schema })
    // A health probe fails for any other state.
    expect(state).toBe('current')
    expect(warning === undefined).toBe(notices.length === 0)
    const { problems } = (await overview({ client: given, schema })).verdict
    expect(problems.filter(({ cause }) => cause === 'not-atomic')).toMatchObject(
      notices.map((action) => ({ severity: 'warning', action })),
    )
    return { notice: notices[0], doctor: findings.find(({ evidence }) => 'citus' in evidence)?.severity, missing }
  }

  test.each([
    'alter table outbox.events disable trigger citus_force_two_phases',
    "select undistribute_table('outbox.citus_marker')",
  ])('after "%s", the start and the doctor name a cure that works', async (damage) => {
    const app = clientOf('app')
    const migrator = createMigrator({ client: app, schema: 'outbox', kind: 'outbox' })
    await fixture.pool.query(damage)
    expect(await migrator.migrate()).toEqual({ applied: [] })
    const { notice, ...others } = await reportsOf(app)
    expect(notice).toContain('migrate sql --missing')
    expect(others).toEqual({ doctor: 'error', missing: ['citus'] })

    await fixture.pool.query(await migrator.missingSql())
    expect(await reportsOf(app)).toEqual({ notice: undefined, doctor: 'ok', missing: [] })
  })

  test('the step waits for a writer without a deadlock', async () => {
    await fixture.pool.query("select undistribute_table('outbox.citus_marker')")
    const step = await createMigrator({ client: clientOf('owner'), schema: 'outbox', kind: 'outbox' }).missingSql()
    await using outbox = createOutbox({ client: clientOf('app') })
    const { migrated } = await outbox.transaction(async (tx) => {
      await tx.query('lock table outbox.events in row exclusive mode')
      const running = fixture.pool.query(step)
      await vi.waitUntil(() => count(citus.coordinator, 'pg_locks where not granted'), 30_000)
      await outbox.enqueue(tx, { topic: 'orders', key: 'a', payload: {} })
      return { migrated: running }
    })
    await migrated
    expect(await count(citus.coordinator, 'outbox.events')).toBe(1)
  })

  test('a new outbox stays on the coordinator although Citus distributes new schemas', async () => {
    const owner = clientOf('owner', citus.coordinator, '-c citus.enable_schema_based_sharding=on')
    await createMigrator({ client: owner, schema: 'tenant', kind: 'outbox' }).migrate()
    expect(await reportsOf(owner, 'tenant')).toMatchObject({ doctor: 'ok' })
  })

  test('a migration that a worker refuses says to use the coordinator', async () => {
    const migrator = createMigrator({ client: clientOf('owner', citus.workers[0]), schema: 'refused', kind: 'outbox' })
    await expect(migrator.migrate()).rejects.toThrow('Give the address of the coordinator')
  })

  test('an outbox on a worker still starts, with a warning', async () => {
    const onWorker = clientOf('owner', citus.workers[0], '-c citus.enable_ddl_propagation=off')
    await createMigrator({ client: onWorker, schema: 'local', kind: 'outbox' }).migrate()
    const { notice, doctor } = await reportsOf(onWorker, 'local')
    expect([notice, doctor]).toEqual([expect.stringContaining('This server is a worker'), 'warning'])
  })
})
