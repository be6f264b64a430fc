import { startRedis } from '@inorder/harness'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { openProcess } from './ask-process.ts'
import { type Benchmark, wanted } from './benchmark.ts'
import type { ReplicaOrder, ReplicaReport } from './consumer/replica-process.ts'
import { type Figure, rounded } from './figure.ts'
import { type BenchmarkServer, openClient, startBenchmarkServer } from './server.ts'
import { medianRatio, spreadOf } from './statistics.ts'
import type { Table } from './table.ts'

const program = new URL('./consumer/replica-process.ts', import.meta.url)
const keys = 100

const ways = [
  { title: 'a loop with processOnce', way: 'loop', eventsPerTransaction: 1 },
  { title: 'createConsumer', way: 'consumer', eventsPerTransaction: 1 },
  { title: 'createConsumer, 10 events a transaction', way: 'consumer', eventsPerTransaction: 10 },
] as const

/** The least rate of a consumer, compared with the loop, for each duration of a handler. */
const targets = [
  { handlerMs: 0, atLeast: 1.3 },
  { handlerMs: 10, atLeast: 8 },
]

export const consumer: Benchmark = {
  name: 'consumer',
  about: 'createConsumer compared with a loop with processOnce, and its memory with ten times the backlog',
  async run({ rows: events = 10_000, repetitions, only, say }) {
    await using server = await startBenchmarkServer()
    await using redis = await startRedis()
    const [tables, figures, broken]: [Table[], Figure[], string[]] = [[], [], []]
    let runs = 0

    async function measure(order: Omit<ReplicaOrder, 'url' | 'redisUrl' | 'name'>): Promise<ReplicaReport> {
      const url = await server.postgres.createDatabase()
      await using admin = await openClient(url)
      await admin.query('create table effects (position bigint generated always as identity, key text, step int)')
      await admin.query('checkpoint')
      await using replica = await openProcess<ReplicaOrder, ReplicaReport>(program, 'replica', ['--expose-gc'])
      const report = await replica.ask({ ...order, url, redisUrl: redis.url, name: `run${String(++runs)}` })
      const { rows } = await admin.query<{ applied: number; wrong: number }>(`select count(*)::int applied,
  count(*) filter (where step <> expected)::int wrong
from (select step, row_number() over (partition by key order by position) - 1 expected from effects) numbered`)
      const { applied = 0, wrong = 0 } = rows[0] ?? {}
      if (applied < order.events || wrong > 0) broken.push(`${order.way}: ${applied} effects, ${wrong} out of order`)
      return report
    }

    say('filling the stream')
    await fill(server, redis.url, 'backlog', events)
    const rows: string[][] = []
    for (const { handlerMs, atLeast } of wanted(only, 'rate') ? targets : []) {
      const rates = new Map(ways.map((way) => [way, [] as number[]]))
      for (let repetition = 0; repetition < repetitions; repetition++) {
        for (const way of repetition % 2 === 0 ? ways : ways.toReversed()) {
          say(`${way.title}, handler of ${handlerMs} ms`)
          // The loop reads only what it applies, so a part is enough. A consumer stores the whole stream in any case.
          const part = handlerMs > 0 && way.way === 'loop' ? 0.04 : 1
          const order = { ...way, stream: 'backlog', events: Math.ceil(events * part), handlerMs, samplesMemory: false }
          rates.get(way)?.push((await measure(order)).perSecond)
        }
      }
      for (const [way, own] of rates) {
        const { median, least, most } = spreadOf(own)
        const ratio = medianRatio(own, rates.get(ways[0]) ?? [])
        rows.push([
          `${handlerMs} ms`,
          way.title,
          rounded(median),
          `${rounded(least)} to ${rounded(most)}`,
          rounded(ratio),
        ])
        const name = `${way.title}, handler of ${handlerMs} ms, compared with the loop`
        if (way.way !== 'loop') figures.push({ name, value: ratio, unit: '', target: { atLeast, tolerance: 0 } })
      }
    }
    const head = ['handler', '', 'events/s', 'spread', 'compared with the loop']
    if (rows.length > 0) tables.push({ title: `One replica applies a backlog of ${keys} keys from Redis`, head, rows })

    if (wanted(only, 'memory')) {
      say('memory')
      await fill(server, redis.url, 'large', 10 * events)
      const order = { ...ways[1], handlerMs: 0, samplesMemory: true }
      const small = await measure({ ...order, stream: 'backlog', events })
      const large = await measure({ ...order, stream: 'large', events: 10 * events })
      tables.push({
        title: 'The most memory of a replica while it applies a backlog, after garbage collection',
        head: ['events', 'heap and buffers, MB'],
        rows: [
          [rounded(events), rounded(small.bytes / 1e6)],
          [rounded(10 * events), rounded(large.bytes / 1e6)],
        ],
      })
      const value = large.bytes / small.bytes
      figures.push({
        name: 'memory with ten times the backlog',
        value,
        unit: '',
        target: { atMost: 1.1, tolerance: 0 },
      })
    }
    return { tables, figures, environment: server.environment, broken }
  },
}

/** Each payload has 200 bytes: its number within its key, and spaces. */
async function fill(server: BenchmarkServer, redisUrl: string, topic: string, events: number): Promise<void> {
  await using producer = await server.outbox()
  await producer.pool.query(
    `insert into outbox.events (topic, key, payload)
select $1, n % $3::int, convert_to(rpad((n / $3::int)::text, 200), 'UTF8') from generate_series(0, $2::int - 1) n order by n`,
    [topic, events, keys],
  )
  await producer.outbox
    .relay({ publisher: redisStreamsPublisher({ connection: redisUrl }), retainPublishedMs: 0 })
    .drain()
}
