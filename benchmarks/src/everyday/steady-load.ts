import { setTimeout as pause } from 'node:timers/promises'
import { createRandom } from '@inorder/harness'
import type pg from 'pg'
import { type AskedProcess, openProcess } from '../ask-process.ts'
import type { BenchmarkContext } from '../benchmark.ts'
import { rounded } from '../figure.ts'
import { fill } from '../fill.ts'
import { settleDown } from '../peers/phase.ts'
import { openServerCost } from '../peers/server-cost.ts'
import { clock } from '../peers/sink.ts'
import { workOf } from '../peers/work.ts'
import { type BenchmarkServer, openClient } from '../server.ts'
import { percentile } from '../statistics.ts'
import type { ConsumerAnswer, ConsumerOrder } from './consumer-process.ts'
import { libraries, type LibraryName, openPool, type OrderWriter } from './libraries.ts'
import { ordersSql } from './orders.ts'

export interface Load {
  readonly library: LibraryName
  readonly perSecond: number
  readonly consumers: number
  /** Published events that the outbox has at the start. */
  readonly history?: number
  /** Events that were published since a snapshot that stays open, as that of a backup. */
  readonly pinned?: { readonly events: number; readonly wereDelayed: boolean }
}

/** Costs are for one event, latencies in ms. */
export interface LoadResult {
  readonly events: number
  readonly missing: number
  readonly statements: number
  readonly serverMicros: number
  readonly consumerMicros: number
  readonly walBytes: number
  readonly p50: number
  readonly p99: number
}

type Consumer = AskedProcess<ConsumerOrder, ConsumerAnswer>
/** When the transaction of each event began, by the event's number. */
type Starts = Map<number, number>

const program = new URL('consumer-process.ts', import.meta.url)
const keys = 1000
/** Lets connections open, the code compile, and relays share their slots. */
const warmUpSeconds = 4
/** Counts the cost of the last events too. */
const tailMs = 400
const patienceMs = 10_000

export async function measureLoad(server: BenchmarkServer, load: Load, context: BenchmarkContext): Promise<LoadResult> {
  const url = await server.postgres.createDatabase()
  await prepare(url, load, context)
  const backup = load.pinned && (await pin(url, load.pinned))
  const pool = openPool(url)
  const writer = await libraries[load.library].openWriter(pool, url)
  const consumers = await Promise.all(
    Array.from({ length: load.consumers }, (): Promise<Consumer> => openProcess(program, load.library, [])),
  )
  try {
    await Promise.all(consumers.map((consumer) => consumer.ask({ kind: 'consume', library: load.library, url })))
    const traffic = createTraffic(writer, load.perSecond)
    await traffic(Math.min(warmUpSeconds, context.seconds))
    return await measure(server, consumers, () => traffic(context.seconds))
  } finally {
    for (const consumer of consumers) await consumer[Symbol.asyncDispose]()
    await writer.close()
    await pool.end()
    await backup?.end()
    await server.drop(url)
  }
}

async function prepare(url: string, { library, history }: Load, { say }: BenchmarkContext): Promise<void> {
  await libraries[library].prepare(url)
  await using client = await openClient(url)
  await client.query(ordersSql)
  if (history === undefined) return
  say(`filling ${rounded(history)} published events`)
  // Six days, so that the default retention deletes none of them.
  const at = `now() - (${history} - n) * (interval '6 days' / ${history})`
  await fill(client, {
    rows: history,
    key: "'history-' || n / 4",
    payloadBytes: 300,
    columns: { status: "'published'", created_at: at, published_at: at },
  })
  await settleDown(client)
}

/** Leaves the dead rows that a relay would have left. Returns the session that keeps them. */
async function pin(url: string, { events, wereDelayed }: NonNullable<Load['pinned']>): Promise<pg.Client> {
  const backup = await openClient(url)
  await backup.query('begin isolation level repeatable read; select 1')
  await using client = await openClient(url)
  const delayed = { status: "'scheduled'", available_at: "now() - random() * interval '1 hour'" }
  await fill(client, { rows: events, key: "'pinned-' || n", payloadBytes: 300, columns: wereDelayed ? delayed : {} })
  if (wereDelayed) await client.query(`update outbox.events set status = 'pending', available_at = null`)
  await client.query(`update outbox.events set status = 'published', published_at = now()`)
  await settleDown(client)
  return backup
}

/** Every library gets the same keys at the same random times. Their number is exact, because idle costs are divided by it. */
function createTraffic(writer: OrderWriter, perSecond: number): (seconds: number) => Promise<Starts> {
  const random = createRandom(1)
  let number = 0
  return async (seconds) => {
    const starts: Starts = new Map()
    const writes: Promise<void>[] = []
    const times = Array.from({ length: perSecond * seconds }, () => random.next() * seconds * 1000)
    const began = clock()
    for (const dueMs of times.toSorted((one, other) => one - other)) {
      const earlyMs = began + dueMs - clock()
      if (earlyMs > 0) await pause(earlyMs)
      starts.set(++number, clock())
      writes.push(writer.write(workOf(`key-${random.below(keys)}`, number)))
    }
    await Promise.all([...writes, pause(Math.max(0, began + seconds * 1000 - clock()))])
    await pause(tailMs)
    return starts
  }
}

async function measure(
  { postgres }: BenchmarkServer,
  consumers: readonly Consumer[],
  traffic: () => Promise<Starts>,
): Promise<LoadResult> {
  await using observer = await openClient(postgres.url())
  await observer.query('create extension if not exists pg_stat_statements')
  const before = await reportOf(consumers)
  await observer.query('select pg_stat_statements_reset()')
  const readCost = await openServerCost(postgres.pid, observer)
  const starts = await traffic()
  const { cpuSeconds, walBytes } = await readCost()
  const statements = await countStatements(observer)
  const after = await reportOf(consumers)
  const latencies = await latenciesOf(starts, after, consumers)
  const events = starts.size
  return {
    events,
    missing: events - latencies.length,
    statements: statements / events,
    serverMicros: (cpuSeconds * 1e6) / events,
    consumerMicros: (after.cpuMicros - before.cpuMicros) / events,
    walBytes: walBytes / events,
    p50: percentile(latencies, 0.5),
    p99: percentile(latencies, 0.99),
  }
}

/** The observer has its own database, so that its statements do not count. */
async function countStatements(observer: pg.Client): Promise<number> {
  const { rows } = await observer.query<{ calls: string }>(
    'select sum(calls) calls from pg_stat_statements join pg_database d on d.oid = dbid where datname <> current_database()',
  )
  return Number(rows[0]?.calls)
}

async function reportOf(consumers: readonly Consumer[]): Promise<ConsumerAnswer> {
  const answers = await Promise.all(consumers.map((consumer) => consumer.ask({ kind: 'report' })))
  return {
    deliveries: answers.flatMap(({ deliveries }) => deliveries),
    cpuMicros: answers.reduce((sum, { cpuMicros }) => sum + cpuMicros, 0),
  }
}

/** Waits for late events, because a p99 without them would look better than it is. */
async function latenciesOf(starts: Starts, first: ConsumerAnswer, consumers: readonly Consumer[]): Promise<number[]> {
  const latencies = new Map<number, number>()
  const deadline = clock() + patienceMs
  for (let { deliveries } = first; ; { deliveries } = await reportOf(consumers)) {
    for (const [, number, at] of deliveries) {
      const start = starts.get(number)
      if (start !== undefined && !latencies.has(number)) latencies.set(number, at - start)
    }
    if (latencies.size === starts.size || clock() > deadline) return [...latencies.values()]
    await pause(100)
  }
}
