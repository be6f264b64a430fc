import { randomBytes } from 'node:crypto'
import { createOutbox, type EventInput, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { freshDatabase, type TcpProxy } from '@inorder/harness'
import { type Broker, canStartBroker, startBroker } from '@inorder/harness-brokers'
import pg from 'pg'
import { expect, it } from 'vitest'
import { countedDatabase } from '../../../packages/core/test/cost/counted-database.ts'
import { consumerSql } from '../../../packages/core/test/support/consumer-fixture.ts'
import { freshOutbox } from '../../../packages/core/test/support/fresh-outbox.ts'

interface Size {
  readonly payload: number
  readonly header?: number
}

const largeSizes: Readonly<Record<string, Size>> = {
  '5 KB': { payload: 5000 },
  '20 KB': { payload: 20_000 },
  '200 KB': { payload: 200_000 },
  'a header of 20 KB': { payload: 200, header: 20_000 },
}
const events = 300
/** A step would add a round trip for each event. The sizes of batches and the heartbeats vary by less than a third of that. */
const noise = events / 3
/** A consumer loads 256 KiB with one statement. Its receiver stores 1 MiB with another, and each store causes a poll. */
const tripsOfAMebibyte = 6
const textOf = (bytes: number): string => randomBytes(bytes / 2).toString('hex')
/** A call that is repeated after a timeout adds round trips, which would measure the machine instead of the relay. */
const publishTimeoutMs = 240_000

/** Returns the round trips of each part of the path, when a backlog with a key for each event goes from its commit to its effect. */
async function countTrips(broker: Broker, topic: string, { payload, header }: Size) {
  await broker.create([topic])
  const outboxUrl = await freshOutbox()
  const writer = new pg.Pool({ connectionString: outboxUrl }).on('error', () => undefined)
  await using _writer = { [Symbol.asyncDispose]: () => writer.end() }
  await using writing = createOutbox({ client: fromPg(writer) })
  const inputs = Array.from({ length: events }, (_, key): EventInput => {
    const headers = header === undefined ? {} : { context: textOf(header) }
    return { topic, key: String(key), payload: textOf(payload), headers }
  })
  await writing.transaction((tx) => writing.enqueue(tx, inputs))

  await using outboxDatabase = await countedDatabase(outboxUrl)
  await using inboxDatabase = await countedDatabase(await freshDatabase(consumerSql))
  const taken = (counter?: Pick<TcpProxy, 'takeTraffic'>): number => counter?.takeTraffic().roundTrips ?? Number.NaN
  await using outbox = createOutbox({ client: fromPg(outboxDatabase.pool) })
  taken(broker.proxy)
  // The AWS client has its own timeout of 10 seconds. On a busy machine, ElasticMQ needs longer for 16 requests of 1 MiB.
  const publisher = await broker.publisher({ sqs: { requestTimeoutMs: publishTimeoutMs } })
  // A busy machine must add no polls by the clock.
  await outbox.relay({ publisher, pollMinMs: 1000, publishTimeoutMs }).drain()
  const relay = { outbox: taken(outboxDatabase), publishing: taken(broker.proxy) }

  const whole = new Set<string | null>()
  await using consumer = createConsumer({
    name: 'billing',
    client: fromPg(inboxDatabase.pool),
    receiver: await broker.receiver([topic]),
    pollMaxMs: 1000,
    handlers: {
      [topic]({ key, payload: bytes, headers }) {
        if (bytes?.byteLength === payload + 2 && headers.context?.length === header) whole.add(key)
      },
    },
  })
  await consumer.start()
  await expect.poll(() => consumer.counts().handled, { timeout: 120_000 }).toBe(events)
  expect(whole.size).toBe(events)
  return { ...relay, receiving: taken(broker.proxy), inbox: taken(inboxDatabase) }
}

for (const name of ['redis', 'kafka', 'rabbitmq', 'sqs'] as const)
  it.skipIf(!canStartBroker(name))(
    `the round trips from commit to effect through ${name} grow with the bytes, without a step`,
    async () => {
      await using broker = await startBroker(name, { proxied: true, durable: false })
      const small = await countTrips(broker, 'small', { payload: 200 })
      console.log(name, '200 bytes', small)
      for (const [index, [title, size]] of Object.entries(largeSizes).entries()) {
        const trips = await countTrips(broker, `large${index}`, size)
        console.log(name, title, trips)
        const mebibytes = (events * (size.payload + (size.header ?? 0))) / 2 ** 20
        for (const part of ['outbox', 'publishing', 'receiving', 'inbox'] as const)
          expect
            .soft(trips[part] - small[part], `more round trips for ${part} with ${title}`)
            .toBeLessThanOrEqual(noise + tripsOfAMebibyte * mebibytes)
      }
    },
    600_000,
  )
