import { available, freshDatabase, startPgBouncer } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { relayMany } from '../../../src/entries/many.ts'
import { overview } from '../../../src/entries/watch.ts'
import { createOutbox, fromPg, type SqlConnector, type Statement } from '../../../src/index.ts'
import { aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { gate } from '../../support/gate.ts'
import { failed, insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

/**
 * Returns a client that sends nothing more after one statement, not even the end of its connection, as if its host had vanished. `isGone`
 * resolves at that moment, and `isEnded` when the server has ended the session by itself.
 */
function vanishing(connectionString: string, isLast: (statement: Statement) => boolean, options?: string) {
  const pool = new pg.Pool({ connectionString, ...(options && { options }) }).on('error', () => undefined)
  const real = fromPg(pool)
  const [gone, ended, testEnded] = [gate(), gate(), gate()]
  let reason: unknown
  const connect: SqlConnector['connect'] = async () => {
    const connection = await real.connect()
    let isSilent = false
    void testEnded.opened.then(() => connection.close())
    return {
      ...connection,
      async run(statement) {
        if (isSilent) await connection.ended
        const answer = await connection.run(statement)
        if (isLast(statement)) {
          isSilent = true
          gone.open()
          void connection.ended.then((error) => (reason = error)).then(ended.open)
        }
        return answer
      },
      close: () => (isSilent ? Promise.resolve() : connection.close()),
    }
  }
  onTestFinished(() => testEnded.open())
  return { client: { ...real, connect }, isGone: gone.opened, isEnded: ended.opened.then(() => reason) }
}

const has = (part: string) => (statement: Statement) => statement.text.includes(part)
const endedByTheServer = { code: '25P03' }
const ignore = (): undefined => undefined
const publisher = () => testPublisher((batch) => Promise.resolve({ acknowledged: batch.length }))

describe('the server ends the transaction of a process that has vanished', { timeout: 20_000 }, () => {
  it('during its registration, so that another relay starts', async () => {
    await using fixture = await outboxFixture()
    const { client, isGone } = vanishing(fixture.url, has('pg_advisory_xact_lock'))
    void createOutbox({ client }).relay({ publisher: publisher(), leaseMs: 2000 }).start().catch(ignore)
    await isGone
    await fixture.enqueue({ payload: 'a' })
    await fixture.relay().start()
    expect(await fixture.deliveries(1)).toEqual(['a'])
  })

  it('during a migration, so that another program migrates', async () => {
    const url = await freshDatabase()
    const { client, isGone } = vanishing(url, has('pg_advisory_xact_lock'))
    void createOutbox({ client }).migrate({ timeoutMs: 1000 }).catch(ignore)
    await isGone
    await using fixture = await outboxFixture(undefined, { url })
    expect(await fixture.states()).toEqual({})
  })

  it('during an action of an operator', async () => {
    await using fixture = await outboxFixture()
    const ids = await insertEvents(fixture.pool, 1, failed)
    const { client, isEnded } = vanishing(fixture.url, has('pg_try_advisory_xact_lock'))
    void createOutbox({ client }).operator({ actor: 'jane', statementTimeoutMs: 1000 }).requeue({ ids }).catch(ignore)
    expect(await isEnded).toMatchObject(endedByTheServer)
    expect(await fixture.operator.requeue({ ids })).toMatchObject({ changed: 1 })
  })

  it('during a reading, whose locks would keep a migration waiting', async () => {
    await using fixture = await outboxFixture()
    const { client, isEnded } = vanishing(fixture.url, has('standbyWaitMs'))
    void overview({ client }, { statementTimeoutMs: 1000 }).catch(ignore)
    expect(await isEnded).toMatchObject(endedByTheServer)
  })

  it('during a heartbeat, if a strict default isolation puts each statement into a transaction', async () => {
    await using fixture = await outboxFixture()
    const strict = '-c default_transaction_isolation=serializable'
    const { client, isEnded } = vanishing(fixture.url, (statement) => purposeOf(statement) === 'heartbeat', strict)
    await using outbox = createOutbox({ client })
    void outbox.relay({ publisher: publisher(), leaseMs: 2000 }).start().catch(ignore)
    expect(await isEnded).toMatchObject(endedByTheServer)
  })

  it.skipIf(!available('pgbouncer'))('while relayMany stores outcomes behind PgBouncer', async () => {
    await using fixture = await outboxFixture()
    const url = new URL(fixture.url)
    await using pooler = await startPgBouncer({ port: Number(url.port) })
    url.port = String(pooler.port)
    const { client, isEnded } = vanishing(url.href, (statement) => purposeOf(statement) === 'acknowledge')
    await fixture.enqueue({ payload: 'a' })
    const outboxes = [{ client, schema: 'outbox' }]
    const relays = relayMany({ outboxes, publisher: publisher(), statementTimeoutMs: 2000 })
    await relays.start()
    expect(await isEnded.finally(() => relays.stop({ graceMs: 0 }))).toMatchObject(endedByTheServer)
  })
})

const blockEventLoop = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)

describe('a relay still starts if its process has stalled for so long that the server ended its registration', () => {
  it.for(['directly', 'behind PgBouncer'])('%s', async (way, { skip }) => {
    skip(way !== 'directly' && !available('pgbouncer'))
    await using fixture = await outboxFixture()
    const url = new URL(fixture.url)
    await using pooler = way === 'directly' ? undefined : await startPgBouncer({ port: Number(url.port) })
    url.port = String(pooler?.port ?? url.port)
    const pool = new pg.Pool({ connectionString: url.href }).on('error', ignore)
    onTestFinished(() => pool.end())
    let stalls = 0
    const client = aroundStatements(fromPg(pool), async (statement, run) => {
      const answer = await run()
      if (has('pg_advisory_xact_lock')(statement) && stalls++ === 0) blockEventLoop(2500)
      return answer
    })
    await using outbox = createOutbox({ client })
    await using relay = outbox.relay({ publisher: publisher(), leaseMs: 2000 })
    await relay.start()
    expect([stalls, relay.health().slots]).toEqual([2, 256])
  })
})
