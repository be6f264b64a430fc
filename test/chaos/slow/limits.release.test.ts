import { createOutbox, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { available, startPostgres, startProxy, startRedis } from '@inorder/harness'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import pg from 'pg'
import { describe, it } from 'vitest'
import { startLaggingStandby } from '../lagging-standby.ts'

const keys = 10
const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)

// Each case takes minutes, and nearly all of that is waiting.
describe.skipIf(!available('redis', { own: true }))('just within the limits of the rule for a slow database', () => {
  it.concurrent.for([
    ['each answer takes 2.9 s', 2900, 0],
    ['each commit takes 14.5 s', 0, 14_500],
  ] as const)(
    'services keep their leases and their broker, and events reach the inbox, while %s and a service is added',
    { timeout: 600_000 },
    async ([, answerMs, commitMs], { expect, onTestFinished }) => {
      const open = new AsyncDisposableStack()
      onTestFinished(() => open.disposeAsync())
      const [postgres, redis] = [open.use(await startPostgres()), open.use(await startRedis())]
      const network = open.use(await startProxy(postgres.port))
      function poolOn(port: number): pg.Pool {
        const connectionString = postgres.url().replace(`:${postgres.port}/`, `:${port}/`)
        const pool = new pg.Pool({ connectionString, max: 20, connectionTimeoutMillis: 5000 })
        open.defer(() => pool.end())
        return pool.on('error', () => undefined)
      }
      const db = poolOn(postgres.port)
      const standby = open.use(await startLaggingStandby(postgres, db))
      const count = async (from: string): Promise<number> => (await db.query(`select from ${from}`)).rows.length
      const harm: unknown[] = []

      /** A service has a relay and a replica with the default options, on one pool of the size that the checklist advises. */
      function service(): { start(): Promise<unknown>; migrate(): Promise<unknown> } {
        const client = fromPg(poolOn(network.port))
        const outbox = createOutbox({ client })
        const relay = outbox.relay({
          publisher: redisStreamsPublisher({ url: redis.url }),
          onSignal(signal) {
            if (signal.kind === 'lease-lost') harm.push(signal)
          },
        })
        const consumer = createConsumer({
          name: 'billing',
          client,
          receiver: redisStreamsReceiver({ url: redis.url, stream: 'orders' }),
          handlers: {
            orders: (event, { tx }) =>
              tx.query('insert into effects (n) values ($1)', [Buffer.from(event.payload ?? []).toString()]),
          },
          onSignal(signal) {
            const hasLeftBroker = signal.kind === 'receiver' && signal.cause !== undefined
            if (signal.kind === 'lease-lost' || hasLeftBroker) harm.push(signal)
          },
        })
        open.defer(async () => {
          await Promise.all([relay.stop(), consumer.stop()])
        })
        return {
          migrate: () => Promise.all([outbox.migrate(), consumer.migrate()]),
          start: () => Promise.all([relay.start(), consumer.start()]),
        }
      }

      const [first, second, added] = [service(), service(), service()]
      await first.migrate()
      await db.query('create table effects (position int generated always as identity, n int)')
      await Promise.all([first.start(), second.start()])
      const patiently = { timeout: 200_000, interval: 250 }
      const owners = (schema: string): Promise<number> =>
        count(`${schema}.slots where owner is not null group by owner having count(*) > 60`)
      await expect.poll(() => Promise.all([owners('outbox'), owners('inbox_billing')]), patiently).toEqual([2, 2])

      network.replyLatencyMs = answerMs
      standby.lag(commitMs)
      const starting = added.start()
      for (const round of upTo(3)) {
        await db.query(
          `select outbox.enqueue('orders', (n % ${keys})::text, to_jsonb(n), 'placed') from generate_series($1::int - 29, $1) n`,
          [30 * round],
        )
        await expect.poll(() => count('inbox_billing.events'), patiently).toBe(30 * round)
      }
      await starting
      await expect.poll(() => Promise.all([owners('outbox'), owners('inbox_billing')]), patiently).toEqual([3, 3])
      // A crash needs an expired lease, and a relay whose lease has expired signals that.
      expect(harm).toEqual([])

      network.replyLatencyMs = 0
      standby.lag(0)
      await expect.poll(() => count('effects'), patiently).toBe(90)
      const { rows } = await db.query<{ n: number }>(`select n from effects order by n % ${keys}, position`)
      expect(rows.map(({ n }) => n)).toEqual(upTo(90).toSorted((a, b) => (a % keys) - (b % keys)))
      expect(harm).toEqual([])
    },
  )
})
