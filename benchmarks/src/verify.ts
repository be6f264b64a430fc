import { fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import type { DeliveryReport, KeyPath } from '@inorder/core/watch'
import { memoryBroker, memoryReceiver } from '@inorder/relay-memory'
import type pg from 'pg'
import type { Benchmark } from './benchmark.ts'
import { buildPackages } from './build-packages.ts'
import { inorder } from './built-command.ts'
import { rounded } from './figure.ts'
import { openClient, openOutbox, startBenchmarkServer } from './server.ts'

/** In each period, one event is lost and one is out of order. */
const period = 10_000

export const verify: Benchmark = {
  name: 'verify',
  about: 'time and memory of verify and why with a consumer, on up to ten million events at each end',
  async run({ rows: most = 10_000_000, say }) {
    buildPackages({ say })
    await using server = await startBenchmarkServer()
    const url = await server.emptyOutbox()
    await using client = await openClient(url)
    await startConsumerOnce(url)
    const broken: string[] = []
    const runs = []
    for (let filled = 0, share = 4; share >= 1; share /= 4) {
      const rows = Math.ceil(most / share / period) * period
      say(`filling ${rounded(rows)} events`)
      await fillBoth(client, filled, rows)
      filled = rows
      const { answer, ...proof } = await inorder(url, 'verify', '--consumer', 'billing', '--grace', '0')
      const { missing, outOfOrder } = (answer as DeliveryReport).counts
      if (missing !== rows / period || outOfOrder !== rows / period)
        broken.push(`verify found ${missing} missing and ${outOfOrder} out of order, and not ${rows / period} of each`)
      const search = await inorder(url, 'why', 'order-5', '--consumer', 'billing')
      if ((search.answer as { path: KeyPath }).path.events.length !== 2) broken.push('why did not find an old key')
      say(`verify: ${rounded(proof.seconds)} s, ${rounded(proof.megabytes)} MB`)
      runs.push({ rows, ...proof, micros: (proof.seconds * 1e6) / rows, search: search.seconds })
    }
    const [first, last] = [runs[0], runs.at(-1)]
    return {
      tables: [
        {
          title:
            'Whole processes, with both ends on one server. Each key has two events, and event ids are random. Of 10,000 events one is lost and one is out of order',
          head: ['events at each end', 'verify, s', 'µs per event', 'peak memory, MB', 'why of the oldest key, s'],
          rows: runs.map(({ rows, seconds, micros, megabytes, search }) =>
            [rows, seconds, micros, megabytes, search].map(rounded),
          ),
        },
      ],
      figures: [
        {
          name: 'peak memory of verify',
          value: Math.max(...runs.map(({ megabytes }) => megabytes)),
          unit: 'MB',
          target: { atMost: 200, tolerance: 0 },
        },
        {
          name: 'time per event, against a quarter of the events',
          value: (last?.micros ?? NaN) / (first?.micros ?? NaN),
          unit: 'x',
          target: { atMost: 1.25, tolerance: 0.2 },
        },
        { name: 'why of the oldest key', value: last?.search ?? NaN, unit: 's', target: { atMost: 20, tolerance: 0 } },
      ],
      environment: server.environment,
      broken,
    }
  },
}

/** A consumer records in its inbox since when it wants a topic. Without that record, an absent event is unknown instead of missing. */
async function startConsumerOnce(url: string): Promise<void> {
  await using under = await openOutbox(url)
  await using consumer = createConsumer({
    name: 'billing',
    client: fromPg(under.pool),
    receiver: memoryReceiver(memoryBroker()),
    handlers: { orders: () => undefined },
  })
  await consumer.migrate()
  await consumer.start()
}

/** Every other key is handled 2,000 events late, as in a partition that is behind. */
async function fillBoth(client: pg.Client, from: number, to: number): Promise<void> {
  const insert = (schema: string, where: string): Promise<unknown> =>
    client.query(`insert into ${schema}.events (event_id, topic, key, type, payload, status, published_at)
      select md5(n::text)::uuid, 'orders', 'order-' || n / 2, 'order.placed', '{}', 'published', clock_timestamp()
      from generate_series(${from}, ${to - 1}) n where ${where}`)
  await client.query('set synchronous_commit = off')
  await insert('outbox', 'true')
  await insert('inbox_billing', `n % ${period} not in (0, 2) order by n + n / 2 % 2 * 2000, n`)
  await insert('inbox_billing', `n % ${period} = 2`)
  await client.query('vacuum (analyze) outbox.events, inbox_billing.events')
}
