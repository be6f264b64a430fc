import { fromPg } from '@inorder/core'
import { diagnose } from '@inorder/core/doctor'
import type { Benchmark, BenchmarkContext, BenchmarkResult } from './benchmark.ts'
import { rounded } from './figure.ts'
import { fill } from './fill.ts'
import { sinkPublisher } from './peers/contenders/inorder.ts'
import { createSink } from './peers/sink.ts'
import {
  type BenchmarkServer,
  openOutbox,
  type OutboxUnderTest,
  readWalPosition,
  startBenchmarkServer,
} from './server.ts'
import { mean, meanRatio } from './statistics.ts'

// This benchmark measures what the optional index for keys costs a relay. Two outboxes have the same 100,000 published events, and only one has the
// index. In alternating turns, a relay publishes 10,000 new events (`--rows`) of 300 bytes from each outbox to a publisher that does nothing. Every
// turn begins with a checkpoint, so the WAL includes the full pages that follow a checkpoint.

const historyRows = 100_000
const payload = `jsonb_build_object('text', repeat('x', 288))::text`

/** Each key has four events. New numbers go to the end of the index, but random UUIDs touch all of its pages. */
const kindsOfKey: Readonly<Record<string, (first: number) => string>> = {
  'rising numbers': (first) => `'order-' || 1000000 + (${first} + n) / 4`,
  'random UUIDs': (first) => `md5(((${first} + n) / 4)::text)::uuid::text`,
}

interface Round {
  readonly perSecond: number
  readonly walBytes: number
  readonly indexBytes: number
}

export const operate: Benchmark = {
  name: 'operate',
  about: 'what the optional index for keys costs a relay',
  run: keyIndexCost,
}

/** Measures what the optional index for keys costs a relay whose broker costs nothing. */
async function keyIndexCost(context: BenchmarkContext): Promise<BenchmarkResult> {
  await using server = await startBenchmarkServer()
  const results = []
  for (const [keys, keyFrom] of Object.entries(kindsOfKey)) {
    context.say(`the index for keys, with ${keys}`)
    const [without, indexed] = await takeTurns(server, keyFrom, context)
    const all = (rounds: readonly Round[], figure: keyof Round): number[] => rounds.map((round) => round[figure])
    const { ratio, error } = meanRatio(all(indexed, 'perSecond'), all(without, 'perSecond'))
    const figures = [
      { name: 'rate without', value: mean(all(without, 'perSecond')), unit: 'events/s' },
      { name: 'rate with the index', value: 100 * ratio, unit: '%' },
      { name: 'error of that rate', value: 100 * error, unit: '%' },
      { name: 'WAL without', value: mean(all(without, 'walBytes')), unit: 'bytes' },
      { name: 'WAL with the index', value: mean(all(indexed, 'walBytes')), unit: 'bytes' },
      { name: 'size of the index', value: indexed.at(-1)?.indexBytes ?? Number.NaN, unit: 'bytes' },
    ]
    results.push({ keys, figures })
  }
  const table = {
    title: 'What the index for keys costs a relay, with bytes for each event',
    head: ['keys', ...(results[0]?.figures ?? []).map(({ name, unit }) => `${name}, ${unit}`)],
    rows: results.map(({ keys, figures }) => [keys, ...figures.map(({ value }) => rounded(value))]),
  }
  return {
    tables: [table],
    figures: results.flatMap(({ keys, figures }) =>
      figures.map((each) => ({ ...each, name: `key index, ${keys}, ${each.name}` })),
    ),
    environment: server.environment,
    broken: [],
  }
}

async function takeTurns(
  server: BenchmarkServer,
  keyFrom: (first: number) => string,
  { rows: eventsOfARound = 10_000, repetitions }: BenchmarkContext,
): Promise<[without: Round[], indexed: Round[]]> {
  const url = await outboxWithHistory(server, keyFrom(0))
  await using indexed = await openOutbox(await server.copy(url))
  await using plain = await openOutbox(url)
  const { findings } = await diagnose({ client: fromPg(indexed.pool) })
  const create = findings.find(({ evidence }) => evidence.index === 'key_history')?.fix?.lines[0]
  if (create === undefined) throw new Error('The doctor did not print the index for keys.')
  await indexed.pool.query(create)
  const measured: [Round[], Round[]] = [[], []]
  for (let round = 0; round <= 2 * repetitions; round++)
    for (const side of round % 2 === 0 ? [plain, indexed] : [indexed, plain]) {
      const result = await drainOnce(side, keyFrom(historyRows + round * eventsOfARound), eventsOfARound)
      // The first round only warms up.
      if (round > 0) measured[side === plain ? 0 : 1].push(result)
    }
  return measured
}

async function outboxWithHistory(server: BenchmarkServer, key: string): Promise<string> {
  await using under = await openOutbox(await server.emptyOutbox())
  await fill(under.pool, { rows: historyRows, key, payload, columns: { status: "'published'", published_at: 'now()' } })
  await under.pool.query('vacuum (analyze) outbox.events')
  // An autovacuum would add its WAL to the round in which it happens to run.
  await under.pool.query('alter table outbox.events set (autovacuum_enabled = off)')
  return under.url
}

async function drainOnce({ pool, outbox }: OutboxUnderTest, key: string, eventsOfARound: number): Promise<Round> {
  const read = async (value: string): Promise<number> =>
    Number((await pool.query<{ n: string }>(`select ${value} n`)).rows[0]?.n)
  await pool.query('vacuum outbox.events')
  // After a checkpoint, the first change of each page writes the whole page to the WAL. That is most of what random keys cost.
  await pool.query('checkpoint')
  await fill(pool, { rows: eventsOfARound, key, payload })
  const sink = createSink({ perRunMs: 0, perEventMs: 0 })
  await using relay = outbox.relay({ publisher: sinkPublisher(sink), onSignal: () => undefined })
  const [walBefore, beganAt] = [await readWalPosition(pool), performance.now()]
  await relay.drain()
  if (sink.delivered !== eventsOfARound)
    throw new Error(`The relay published ${sink.delivered} of ${eventsOfARound} events.`)
  return {
    perSecond: (1000 * eventsOfARound) / (performance.now() - beganAt),
    walBytes: ((await readWalPosition(pool)) - walBefore) / eventsOfARound,
    indexBytes: await read(
      "pg_relation_size(to_regclass('outbox.key_history')) / (select count(*) from outbox.events)",
    ),
  }
}
