import * as current from '@inorder/core'
import { type Consumer, createConsumer } from '@inorder/core/consumer'
import * as currentHandlers from '@inorder/core/handlers'
import { available, extractReleasedCore, freshDatabase, startRedis } from '@inorder/harness'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import pg from 'pg'
import { expect, it } from 'vitest'
import { z } from 'zod'
import { hasReleasedCores, latestRelease } from '../chaos/released-core.ts'

const { createOutbox, defineEvents, fromPg } = current
const quiet = { info: () => undefined, warn: () => undefined, error: () => undefined }

/** The second version has one more type, and one more currency. */
function definitionsOf(version: 1 | 2) {
  const schema = z.object({
    account: z.number(),
    line: z.number(),
    currency: z.enum(version === 1 ? ['EUR'] : ['EUR', 'CHF']),
  })
  const types = version === 1 ? ['moved'] : ['moved', 'charged']
  const definition = { schema, key: ({ account }: z.output<typeof schema>) => account }
  return defineEvents(Object.fromEntries(types.map((type) => [type, definition])), { topic: 'wallet' })
}

it.skipIf(!available('redis', { own: true })).each(['producer', 'consumer'])(
  'if the %s is deployed first, and the consumer is then rolled back and forward, all statements end right without a command',
  { timeout: 240_000 },
  async (first) => {
    await using open = new AsyncDisposableStack()
    const pool = new pg.Pool({ connectionString: await freshDatabase(), max: 60 }).on('error', () => undefined)
    open.defer(() => pool.end())
    const client = fromPg(pool)
    await pool.query('create table lines (position bigint generated always as identity, account int, line int)')
    const { url } = open.use(await startRedis({ appendOnly: true }))
    const producers = [1 as const, 2 as const].map((version) =>
      open.use(createOutbox({ client, events: definitionsOf(version) })),
    )
    await producers[0]?.migrate()
    await producers[0]?.relay({ publisher: redisStreamsPublisher({ url }) }).start()

    async function replicaOf(version: 1 | 2): Promise<Consumer> {
      const events = definitionsOf(version)
      const book = ({ payload }: { payload: { account: number; line: number } }, { tx }: { tx: pg.ClientBase }) =>
        tx.query('insert into lines (account, line) values ($1, $2)', [payload.account, payload.line])
      const handlers = Object.fromEntries(Object.keys(events.definitions).map((type) => [type, book]))
      const receiver = redisStreamsReceiver({ url, stream: 'wallet' })
      const replica = open.use(
        createConsumer({ name: 'statements', client, events, handlers, receiver, logger: quiet }),
      )
      await replica.migrate()
      await replica.start()
      return replica
    }
    const replicas = [await replicaOf(1), await replicaOf(1)]
    const accounts = Array.from({ length: 20 }, (_, account) => account)
    const traffic = { producer: 1, lines: 0, isOn: true }
    async function write(): Promise<void> {
      for (; traffic.isOn; traffic.lines++) {
        const { producer, lines: line } = traffic
        const outbox = producers[producer - 1]
        const events = accounts.map((account) => {
          const novelty = producer === 2 ? (account + line) % 7 : undefined
          return {
            type: novelty === 0 ? 'charged' : 'moved',
            payload: { account, line, currency: novelty === 1 ? 'CHF' : 'EUR' },
          }
        })
        await outbox?.transaction((tx) =>
          tx.query('select pg_sleep(0.1)').then(() => outbox.enqueue(tx, events as never[])),
        )
      }
    }
    async function moreTraffic(): Promise<void> {
      const enough = traffic.lines + 15
      await expect.poll(() => traffic.lines).toBeGreaterThan(enough)
    }
    async function rollOut(version: 1 | 2): Promise<void> {
      for (const _ of [1, 2]) {
        replicas.push(await replicaOf(version))
        await moreTraffic()
        await replicas.shift()?.stop()
      }
      await moreTraffic()
    }

    const writing = write()
    await moreTraffic()
    if (first === 'consumer') await rollOut(2)
    traffic.producer = 2
    await moreTraffic()
    if (first === 'producer') await rollOut(2)
    await rollOut(1)
    const waiting = await pool.query(
      `select from inbox_statements.events where status = 'pending' and created_at < now() - interval '1 s'`,
    )
    await rollOut(2)
    traffic.isOn = false
    await writing

    expect(waiting.rowCount).toBeGreaterThan(0)
    const statements = async () =>
      (await pool.query<object>('select array_agg(line order by position) lines from lines group by account')).rows
    const lines = Array.from({ length: traffic.lines }, (_, line) => line)
    await expect.poll(statements, { timeout: 120_000, interval: 500 }).toEqual(accounts.map(() => ({ lines })))
  },
)

it.skipIf(!hasReleasedCores())(
  'a wait of a job passes between a relay of the latest release and a new relay',
  async () => {
    await using core = await extractReleasedCore(latestRelease)
    const released = {
      ...(await import(core.entry)),
      ...(await import(core.entryOf('./handlers'))),
    } as typeof current & typeof currentHandlers
    const pool = new pg.Pool({ connectionString: await freshDatabase(), max: 20 })
    const upgraded = { ...current, ...currentHandlers }
    await using outbox = createOutbox({ client: fromPg(pool) })
    await outbox.migrate()
    await outbox.transaction((tx) =>
      outbox.enqueue(
        tx,
        ['limited', 'next'].map((type) => ({ topic: 'jobs', key: 'a', type, payload: 1 })),
      ),
    )
    const done: string[] = []
    const attempts: number[] = []
    for (const [index, version] of [upgraded, released, upgraded, released].entries()) {
      let calls = 0
      const publisher = version.handlerPublisher({
        limited() {
          if (index < 3) throw version.retryIn(++calls < 3 ? 1 : 3_600_000)
          done.push('limited')
        },
        next: () => done.push('next'),
      })
      await using own = version.createOutbox({ client: version.fromPg(pool), logger: quiet })
      await pool.query('update outbox.events set available_at = now() where available_at is not null')
      await own.relay({ publisher }).start()
      await expect.poll(() => calls === 3 || done.length === 2).toBe(true)
      await own.close()
      attempts.push(
        (await pool.query<{ attempts: number }>('select max(attempts) attempts from outbox.events')).rows[0]
          ?.attempts ?? 0,
      )
    }
    expect([done, attempts]).toEqual([
      ['limited', 'next'],
      [1, 1, 1, 1],
    ])
    await outbox.close()
    await pool.end()
  },
)
