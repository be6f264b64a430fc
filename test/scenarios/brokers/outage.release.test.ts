import { type Arrival, createOutbox, type DestinationReader, fromPg } from '@inorder/core'
import { available, type OwnServer, runCommand, type TcpProxy } from '@inorder/harness'
import { type BrokerName, canStartBroker, startBroker } from '@inorder/harness-brokers'
import { Redis } from 'ioredis'
import pg from 'pg'
import { assert, describe, expect, it, onTestFinished } from 'vitest'
import { freshOutbox } from '../../../packages/core/test/support/fresh-outbox.ts'
import { clientName } from '../../../packages/relay-kafka/test/clients.ts'
import { readAll } from './read-all.ts'

/** A broker, and the faults that it must survive. */
type BrokerRow = [BrokerName, (typeof kill)[]]

const destinations = ['orders']
const keys = Array.from({ length: 10 }, (_, number) => `key-${number}`)
const rounds = 30

async function kill(server: OwnServer): Promise<() => Promise<void>> {
  await server.kill()
  return () => server.restart()
}

async function freeze(server: OwnServer): Promise<() => Promise<void>> {
  server.pause()
  return async () => server.resume()
}

/** Stops its files from growing, like a full disk. Kafka ends when it cannot write. */
async function fillDisk(server: OwnServer): Promise<() => Promise<void>> {
  await runCommand('prlimit', ['--pid', String(server.pid), '--fsize=0'])
  return () => server.restart()
}

async function* replay(arrivals: readonly Arrival[]): AsyncGenerator<Arrival> {
  yield* arrivals
}

const kafka: BrokerRow = ['kafka', [kill, freeze, ...(available('prlimit') ? [fillDisk] : [])]]
/** ElasticMQ keeps everything in memory, so it is not killed. */
const brokers: BrokerRow[] = [['redis', [kill, freeze]], kafka, ['rabbitmq', [kill, freeze]], ['sqs', [freeze]]]

// The run for the second client of Kafka is not about the other brokers.
describe.each(clientName === 'kafkajs' ? brokers : [kafka])('events in flight to %s', (name, faults) => {
  // Documented for RabbitMQ: RabbitMQ is killed seconds after a queue was declared.
  it.skipIf(!canStartBroker(name)).each(faults)(
    'survive an outage of the broker: none is lost or failed, each key stays in order, no attempt is spent: %o',
    async (breakIt) => {
      const pool = new pg.Pool({ connectionString: await freshOutbox(), max: 12 })
      const outbox = createOutbox({ client: fromPg(pool) })
      await using broker = await startBroker(name, { destinations })
      const publisher = await broker.publisher({ sqs: { queue: 'orders.fifo' } })
      let failures = 0
      const relay = outbox.relay({
        publisher,
        publishTimeoutMs: 3000,
        backoffMaxMs: 1000,
        onSignal(signal) {
          if (signal.kind === 'breaker' ? signal.open : signal.kind === 'published' && signal.failure !== undefined)
            failures += 1
        },
      })
      await relay.start()
      const written = new Map<string, string[]>(keys.map((key) => [key, []]))
      const write = async (): Promise<void> => {
        const events = keys.map((key) => ({ topic: 'orders', key, payload: { key } }))
        const enqueued = await outbox.transaction(pool, (tx) => outbox.enqueue(tx, events))
        for (const [index, { eventId }] of enqueued.entries()) written.get(keys[index] ?? '')?.push(eventId)
      }
      const published = async (count: number): Promise<void> => {
        const sql = `select count(*)::int n from outbox.events where status = 'published'`
        await expect
          // After a kill RabbitMQ alone takes up to 100 s to start on a busy machine.
          .poll(async () => (await pool.query<{ n: number }>(sql)).rows[0]?.n, { timeout: 180_000 })
          .toBeGreaterThanOrEqual(count)
      }

      for (let round = 0; round < rounds / 3; round++) await write()
      await published(keys.length)
      const repair = await breakIt(broker.server)
      for (let round = 0; round < rounds / 3; round++) await write()
      await expect.poll(() => failures, { timeout: 60_000 }).toBeGreaterThan(0)
      await repair()
      for (let round = 0; round < rounds / 3; round++) await write()
      await published(keys.length * rounds)
      await relay.stop()

      const seen = new Map<string, Set<string>>(keys.map((key) => [key, new Set()]))
      const reader = await broker.reader(destinations)
      const arrivals = await readAll(reader)
      for (const { event } of arrivals) seen.get(event.key ?? '')?.add(event.eventId)
      for (const key of keys) expect([...(seen.get(key) ?? [])]).toEqual(written.get(key))
      // Compares the events of the first read, because the SQS reader has emptied the queue.
      const again: DestinationReader = { ...reader, read: () => replay(arrivals) }
      expect(await outbox.operator({ actor: 'test' }).verify(again)).toMatchObject({
        ok: true,
        events: keys.length * rounds,
        keysInOrder: keys.length,
        undecided: 0,
        foreign: 0,
        unlisted: 0,
      })
      const { rows } = await pool.query('select 1 from outbox.events where attempts > 0')
      expect(rows).toEqual([])
      await outbox.close()
      await pool.end()
    },
    400_000,
  )
})

type Silence = (server: OwnServer, proxy: TcpProxy) => Promise<() => Promise<void>>

const blackHole: Silence = async (_, proxy) => {
  proxy.freeze()
  return async () => proxy.thaw()
}

/** Redis still answers reads, as during a planned failover. */
const pauseWrites: Silence = async ({ port }) => {
  const redis = new Redis(port, '127.0.0.1')
  await redis.call('CLIENT', 'PAUSE', 600_000, 'WRITE')
  return async () => {
    await redis.call('CLIENT', 'UNPAUSE')
    redis.disconnect()
  }
}

/** RabbitMQ never withholds the confirm of a single message: see rabbitmq.release.test.ts. */
const quiet: [BrokerName, number, Silence[]][] = [
  ['kafka', 1500, [freeze, blackHole]],
  ['redis', 500, [freeze, blackHole, pauseWrites]],
  ['sqs', 500, [freeze, blackHole]],
]

describe.each(clientName === 'kafkajs' ? quiet : quiet.slice(0, 1))(
  'timeouts on a quiet topic of %s',
  (name, publishTimeoutMs, outages) => {
    it.skipIf(!canStartBroker(name))(
      'cost no attempt in an outage, and fail an event that alone gets no answer',
      async () => {
        await using broker = await startBroker(name, { destinations, proxied: true })
        const { server, proxy } = broker
        assert(proxy)
        const publisher = await broker.publisher({
          // This test waits for several timeouts.
          kafka: { requestTimeoutMs: 1000 },
          // The publisher's check fails because of the second queue, which must not decide about timeouts.
          sqs: { queue: 'orders.fifo', queues: ['orders.fifo', 'missing.fifo'] },
        })
        const pool = new pg.Pool({ connectionString: await freshOutbox() })
        onTestFinished(() => pool.end())
        await using outbox = createOutbox({ client: fromPg(pool) })
        const maxAttempts = 2
        let failures = 0
        await using relay = outbox.relay({
          publisher,
          publishTimeoutMs,
          maxAttempts,
          onExhausted: 'skip',
          backoffMinMs: 50,
          backoffMaxMs: 100,
          onSignal(signal) {
            if (signal.kind === 'published' && signal.failure !== undefined) failures += 1
          },
        })
        await relay.start()
        /** Returns a function that reads the row of the event. */
        async function write(payload: string): Promise<() => Promise<unknown>> {
          const { eventId } = await outbox.transaction(pool, (tx) =>
            outbox.enqueue(tx, { topic: 'orders', key: 'k', payload }),
          )
          const sql = 'select status, attempts from outbox.events where event_id = $1'
          return async () => (await pool.query<object>(sql, [eventId])).rows[0]
        }
        const patient = { timeout: 60_000 }

        await expect.poll(await write('first'), patient).toMatchObject({ status: 'published' })
        for (const breakIt of outages) {
          const repair = await breakIt(server, proxy)
          failures = 0
          const row = await write('waits')
          await expect.poll(() => failures, patient).toBeGreaterThan(maxAttempts)
          expect(await row(), breakIt.name).toEqual({ status: 'pending', attempts: 0 })
          await repair()
          await expect.poll(row, patient).toMatchObject({ status: 'published' })
        }
        proxy.stallAt = 'never arrives'
        const lost = await write('never arrives')
        await expect.poll(await write('next'), patient).toMatchObject({ status: 'published' })
        expect(await lost()).toEqual({ status: 'failed', attempts: maxAttempts })
      },
      400_000,
    )
  },
)
