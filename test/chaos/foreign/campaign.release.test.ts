import type { Decoder } from '@inorder/core/consumer'
import { createRandom, startPostgres } from '@inorder/harness'
import { type Broker, canStartBroker, type PlainMessage, startBroker } from '@inorder/harness-brokers'
import pg from 'pg'
import { beforeAll, describe, expect, test } from 'vitest'
import { consumerFixture, effect } from '../../../packages/core/test/support/consumer-fixture.ts'
import { clients } from '../../../packages/relay-kafka/test/clients.ts'
import { randomSeed } from '../chaos-options.ts'
import { createConsumers, places } from '../effects/consumers.ts'
import { countAccounted, createTables, inbox, readUnhandled } from '../effects/tables.ts'
import { patience } from '../play.ts'

const seed = Number(process.env['FOREIGN_SEED'] ?? randomSeed())
const slowly = { timeout: 120_000, interval: 200 }
const destinations = [
  'a',
  ...['held', 'redis', 'kafkajs', 'platformatic'].flatMap((test) => [`${test}-a`, `${test}-b`]),
]
/** The clients of the brokers that keep a history, in which a new group can choose where to start. */
const clientsOf = { redis: ['redis'], kafka: ['kafkajs', 'platformatic'], 'rabbitmq-classic': [], sqs: [] } as const

/** The two modes take turns. */
function cloudEvent(number: number, key: string): Required<PlainMessage> {
  const attributes = { specversion: '1.0', source: '/shop', id: `payment ${number}`, type: 'paid', subject: key }
  if (number % 2 === 0) return { key, headers: {}, body: JSON.stringify({ ...attributes, data: number }) }
  return {
    key,
    body: String(number),
    headers: Object.fromEntries(Object.entries(attributes).map(([name, value]) => [`ce_${name}`, value])),
  }
}

const labelled = (...labels: string[]): PlainMessage[] =>
  labels.map((body) => ({ key: 'k', body, headers: { order: 'größe' } }))
const decode: Decoder = ({ headers }) => ({ key: headers['order'], type: 'paid' })
const handlers = { paid: effect }

describe.each(['redis', 'kafka', 'rabbitmq-classic', 'sqs'] as const)('on %s', { timeout: patience }, (name) => {
  let broker: Broker
  beforeAll(async () => {
    broker = await startBroker(name, { destinations, durable: false })
    return () => broker[Symbol.asyncDispose]()
  })

  test.skipIf(!canStartBroker(name))(
    '5,000 messages of a plain client take effect once and in order, while replicas are killed and frozen',
    async () => {
      console.log(`FOREIGN_SEED=${seed} npm run test:release -- chaos/foreign`)
      const random = createRandom(seed)
      await using postgres = await startPostgres({ settings: { track_commit_timestamp: 'on' } })
      const databaseUrl = await postgres.createDatabase()
      const db = new pg.Pool({ connectionString: databaseUrl }).on('error', () => undefined)
      await using _db = { [Symbol.asyncDispose]: () => db.end() }
      await createTables(db)
      await using consumers = await createConsumers(
        { databaseUrl, broker: broker.address, decode: 'cloudevents', seed, leaseMs: 3000, handlerTimeoutMs: 3000 },
        console.log,
      )
      const start = (): Promise<unknown> => consumers.start({ topics: ['a'], handlers: ['paid'] })
      await Promise.all([start(), start(), start()])

      const messages = Array.from({ length: 5000 }, (_, number) => cloudEvent(number, `k${random.below(50)}`))
      const strikes = places.flatMap((place) => (['kill', 'pause'] as const).map((how) => [how, place] as const))
      let sent = 0
      for (const [how, place] of strikes) {
        const striking = consumers.strike(how, place)
        const part = messages.slice(sent, sent + Math.ceil(messages.length / strikes.length))
        const repeat = (index: number): PlainMessage[] =>
          random.chance(0.1) ? [random.pick(messages.slice(0, sent + index + 1))] : []
        await broker.send(
          'a',
          part.flatMap((message, index) => [message, ...repeat(index)]),
        )
        sent += part.length
        const struck = await striking
        if (how === 'kill') await start()
        // A frozen replica wakes only when the others have done its work.
        await expect.poll(() => countAccounted(db), slowly).toBe(sent)
        if (how === 'pause') struck.resume()
      }
      await Promise.all(consumers.running.map((replica) => consumers.stop(replica)))

      const { rows } =
        await db.query(`select key, encode(payload, 'escape')::int n from effects left join ${inbox} using (event_id)
      order by key, pg_xact_commit_timestamp(effects.xmin), number`)
      expect(rows).toEqual(messages.map(({ key }, n) => ({ key, n })).sort((a, b) => a.key.localeCompare(b.key)))
      expect([await readUnhandled(db), consumers.unexpected]).toEqual([[], []])
      expect(consumers.counts.duplicates).toBeGreaterThan(300)
    },
  )

  test.skipIf(!canStartBroker(name))(
    'held messages of two queues take effect in order when the consumer gets decode',
    async () => {
      await using fixture = await consumerFixture()
      const receiver = await Promise.all(['held-a', 'held-b'].map((topic) => broker.receiver([topic])))
      const before = await fixture.started({ receiver, handlers })
      // Without an id, two equal messages are two events.
      const labels = ['1', '2', '2', '3', '4', '5']
      await broker.send('held-a', labelled(...labels))
      await expect.poll(() => before.counts().failed, slowly).toBe(6)
      await before.stop()
      await fixture.started({ receiver, handlers, decode })
      await expect.poll(() => fixture.effects(), slowly).toEqual(labels)
      await broker.send('held-b', labelled('6'))
      await expect.poll(() => fixture.effects(), slowly).toEqual([...labels, '6'])
      expect((await fixture.pool.query('select distinct key from inbox_billing.events')).rows).toEqual([
        { key: 'größe' },
      ])
    },
  )

  test.skipIf(!canStartBroker(name)).each(clientsOf[name])(
    'a new group starts now or at a time, has one consumer, and skips nothing later, with %s',
    async (client) => {
      const [a, b] = [`${client}-a`, `${client}-b`]
      await using now = await consumerFixture()
      await using atTime = await consumerFixture()
      const { address } = broker
      const receiverOf = async (...topic: string[]) =>
        address.kind === 'kafka' && client !== 'redis'
          ? clients[client].kafkaReceiver({ config: { brokers: [...address.brokers] }, topic })
          : broker.receiver(topic)
      await broker.send(a, labelled('ancient'))
      const startAt = new Date(Date.now() + 1)
      await expect.poll(Date.now).toBeGreaterThan(startAt.getTime())
      await broker.send(a, labelled('old'))

      const options = { handlers, decode, group: `Acme.Billing ${client} v2`, startAt: 'now' } as const
      const first = await now.started({ ...options, receiver: await receiverOf(a) })
      await broker.send(a, labelled('new'))
      await expect.poll(() => now.effects(), slowly).toEqual(['new'])
      const rival = atTime.replica({ ...options, name: 'mail', receiver: await receiverOf(a) })
      await rival.migrate()
      const refusal = await rival.start().catch(String)
      await expect.poll(() => refusal ?? String(rival.health().receiver.cause), slowly).toContain('another name')
      await rival.stop()
      await first.stop()
      // The group has no position in this topic, as after its loss.
      await broker.send(b, labelled('while down'))
      const second = await now.started({ ...options, receiver: await receiverOf(a, b) })
      await expect.poll(() => now.effects(), slowly).toEqual(['new', 'while down'])
      await second.stop()
      await broker.send(b, labelled('renamed'))
      await now.started({ ...options, group: `Acme.Billing ${client} v3`, receiver: await receiverOf(a, b) })
      await expect.poll(() => now.effects(), slowly).toEqual(['new', 'while down', 'renamed'])

      await atTime.started({ handlers, decode, startAt, group: client, receiver: await receiverOf(a) })
      await expect.poll(() => atTime.effects(), slowly).toEqual(['old', 'new'])
      // On Redis, the inbox's position belongs to one group. So under another group, it reports for each stream that it may have missed messages.
      const reports = client === 'redis' ? [a, b].map((stream) => `{"damage":"${stream} replaced`) : []
      const rows = [await now.rows(), await atTime.rows()].flatMap((each) => Object.keys(each))
      expect(rows.map((row) => row.replace(/(?<= replaced) .*/, '')).toSorted()).toEqual(
        ['new', 'while down', 'renamed', 'old', 'new', ...reports].toSorted(),
      )
    },
  )
})
