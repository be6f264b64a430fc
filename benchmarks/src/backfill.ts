import assert from 'node:assert/strict'
import { once } from 'node:events'
import { defineEvents, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { until } from '@inorder/harness'
import pg from 'pg'
import { z } from 'zod'
import { openProcess } from './ask-process.ts'
import type { Copied, Copy } from './backfill/copy-process.ts'
import type { Benchmark } from './benchmark.ts'
import { type Figure, rounded } from './figure.ts'
import { fill } from './fill.ts'
import { type BenchmarkServer, openClient, startBenchmarkServer } from './server.ts'
import { median, medianRatio } from './statistics.ts'

// A table of accounts is copied from one database to another on the same server, with 1,000,000 rows (`--rows`) and with a tenth of them. Each copy
// has its own process and an empty target, and the table shows the median of the repetitions.
//
// - The plain loop runs the backfill's query with a cursor, and inserts each 2,000 rows with one statement into a table with a primary key. It
//   commits each batch.
// - The backfill from the query is timed in two parts. The check lasts from the call of `backfillConsumer` until a replica has validated every
//   payload with a schema of zod. The copy lasts from then to the commit. The consumer's handlers are paused, because they are not measured.
// - The backfill from the outbox copies as many published events with the same payloads. It also copies their ids, times and headers. The inbox has
//   no discarded or erased events, which would make the copy look up each event.
// - The target of both copies is three times the time of the plain loop.
// - The heap is sampled after a garbage collection in every tenth batch. It should be no larger with all rows than with a tenth.

const ways = ['plain loop', 'backfill from a query', 'backfill from the outbox'] as const
const events = defineEvents(
  { opened: { schema: z.object({ id: z.int(), owner: z.string(), balance: z.int() }), key: ({ id }) => id } },
  { topic: 'orders' },
)

export const backfill: Benchmark = {
  name: 'backfill',
  about: 'the check and the copy of a backfill, beside a plain loop that inserts the same rows',
  async run({ rows: most = 1_000_000, repetitions, say }) {
    await using server = await startBenchmarkServer()
    const results = []
    for (const rows of [Math.ceil(most / 10), most]) {
      const shopUrl = await fillShop(server, rows)
      const runs = ways.map((): Copied[] => [])
      for (let round = 0; round < repetitions; round++)
        for (const [index, way] of ways.entries()) {
          runs[index]?.push(await copy(server, { way, shopUrl }))
          say(`${rounded(rows)} rows, ${way}: ${JSON.stringify(runs[index]?.at(-1))}`)
        }
      const seconds = runs.map((each) => each.map((run) => run.copy.seconds))
      for (const [index, way] of ways.entries())
        results.push({
          way,
          name: `${way}, ${rounded(rows)} rows`,
          isWhole: runs[index]?.every(({ copied }) => copied === rows) === true,
          seconds: median(seconds[index] ?? []),
          ratio: medianRatio(seconds[index] ?? [], seconds[0] ?? []),
          heapMb: median(runs[index]?.map((run) => run.copy.heapBytes / 1e6) ?? []),
          checkSeconds: median(runs[index]?.map(({ check }) => check.seconds) ?? []),
          checkHeapMb: median(runs[index]?.map(({ check }) => check.heapBytes / 1e6) ?? []),
        })
      await server.drop(shopUrl)
    }
    const ofQuery = results.filter(({ way }) => way === 'backfill from a query')
    const growthOf = (name: string, heap: 'heapMb' | 'checkHeapMb'): Figure => {
      const value = (ofQuery[1]?.[heap] ?? Number.NaN) / (ofQuery[0]?.[heap] ?? Number.NaN)
      return { name, value, unit: '', target: { atMost: 1, tolerance: 0.1 } }
    }
    return {
      tables: [
        {
          title: 'The copy of all rows',
          head: ['', 'seconds', 'times the plain loop', 'heap MB'],
          rows: results.map(({ name, seconds, ratio, heapMb }) => [name, ...[seconds, ratio, heapMb].map(rounded)]),
        },
        {
          title: 'The check before the copy',
          head: ['', 'seconds', 'heap MB'],
          rows: results
            .filter(({ way }) => way !== 'plain loop')
            .map(({ name, checkSeconds, checkHeapMb }) => [name, ...[checkSeconds, checkHeapMb].map(rounded)]),
        },
      ],
      figures: [
        ...results
          .filter(({ way }) => way !== 'plain loop')
          .map(({ name, ratio }): Figure => ({ name, value: ratio, unit: '', target: { atMost: 3, tolerance: 0 } })),
        growthOf('heap with ten times the rows', 'heapMb'),
        growthOf('heap of the check with ten times the rows', 'checkHeapMb'),
      ],
      environment: server.environment,
      broken: results.filter(({ isWhole }) => !isWhole).map(({ name }) => `${name}: rows are missing`),
    }
  },
}

async function fillShop(server: BenchmarkServer, rows: number): Promise<string> {
  const url = await server.emptyOutbox()
  await using shop = await openClient(url)
  await shop.query(`create table accounts as select n id, 'owner ' || md5(n::text) "owner", n % 1000 balance from generate_series(1, ${rows}) n;
    alter table accounts add primary key (id)`)
  await fill(shop, {
    rows,
    key: 'n::text',
    payload: `json_build_object('id', n, 'owner', 'owner ' || md5(n::text), 'balance', n % 1000)::text`,
    columns: { type: "'opened'", status: "'published'", published_at: 'now()' },
  })
  await shop.query('vacuum analyze')
  return url
}

async function copy(server: BenchmarkServer, given: Omit<Copy, 'ledgerUrl'>): Promise<Copied> {
  const ledgerUrl = await server.postgres.createDatabase()
  const pool = new pg.Pool({ connectionString: ledgerUrl, max: 20 }).on('error', () => undefined)
  const ledger = createConsumer({
    name: 'ledger',
    client: fromPg(pool),
    receiver: {
      sources: [{ broker: 'none', name: 'orders' }],
      receive: ({ signal }) => once(signal, 'abort').then(() => undefined),
    },
    events,
    handlers: { opened: () => undefined },
    leaseMs: 3000,
    onSignal: () => undefined,
  })
  await ledger.migrate()
  await ledger.start()
  await ledger.operator({ actor: 'benchmark' }).pause({ topic: 'orders' }, { reason: 'only the copy is measured' })
  await pool.query('create table copies (key text primary key, type text, payload json)')
  await pool.query('checkpoint')
  // A backfill waits for a heartbeat that shows the consumer as connected, which is no part of the copy.
  const isConnected = "select from inbox_ledger.relays where state #>> '{receiver,status}' = 'receiving'"
  await until(async () => assert.equal((await pool.query(isConnected)).rowCount, 1), { timeoutMs: 10_000 })
  const program = new URL('backfill/copy-process.ts', import.meta.url)
  await using process = await openProcess<Copy, Copied>(program, given.way, ['--expose-gc'])
  const copied = await process.ask({ ...given, ledgerUrl })
  await ledger.stop()
  await pool.end()
  await server.drop(ledgerUrl)
  return copied
}
