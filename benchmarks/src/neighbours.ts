import { type Benchmark, wanted } from './benchmark.ts'
import { type Figure, rounded } from './figure.ts'
import { fullSize, type Neighbour, neighboursOf } from './neighbours/cases.ts'
import { healthyPerSecond, type Measured, measure } from './neighbours/measure.ts'
import { openClient, startBenchmarkServer } from './server.ts'
import { percentile } from './statistics.ts'
import type { Table } from './table.ts'

// This benchmark checks that a topic in trouble, the *neighbour*, does not slow a healthy topic. One relay with default options serves both. Each
// gets 200 new events a second, and the neighbour also starts with a backlog. Latency runs from the commit to the publish call.
//
// - `dead`: an unavailable topic, once with 300,000 keys and once with 1,000,000.
// - `slow small`: 100 destinations that take 3 to 4 seconds for each call, with 400,000 keys, which is more than a relay keeps in memory.
// - `slow large`: the same destinations with 40,000 events of 100 KB, which is more bytes than a relay keeps in memory.
// - `paused`: 5,000 paused keys with 10 events each.
//
// - Each case starts a new relay, which must first scan the backlog. This start has its own table, and ends when no poll has reached its row limit
//   for 3 seconds. The run fails if the start takes longer than `--deadline-seconds`.
// - Latency is then measured for `--seconds`. The target is a p99 of at most twice the p99 without a neighbour. That baseline is measured half before
//   and half after the other cases.
// - The run fails if an event of the healthy topic is still missing 5 seconds after the last commit.
// - The heap is sampled every 20 ms, and should stay under 300 MB. After garbage collection, it should be no larger with 1,000,000 keys than with
//   300,000. Payloads are outside the heap, and appear only in the column *process MB*.
//
// `--rows` replaces the 1,000,000 keys, and scales the other backlogs in proportion. For a short trial, run `npm run bench -- neighbours --rows 50000
// --seconds 4 --only dead,paused`.

export const neighbours: Benchmark = {
  name: 'neighbours',
  about: 'latency of a healthy topic, and heap, next to a dead topic, slow destinations and paused keys',
  parts: ({ rows = fullSize }) => neighboursOf(rows).map(({ name }) => name),
  async run(context) {
    await using server = await startBenchmarkServer()
    const chosen = neighboursOf(context.rows ?? fullSize).filter(({ name }) => wanted(context.only, name))
    const cases: Neighbour[] = [{ name: 'alone before' }, ...chosen, { name: 'alone after' }]
    const all: Measured[] = []
    for (const neighbour of cases) {
      const url = await server.emptyOutbox()
      context.say(`${neighbour.name}: filling`)
      await preload(url, neighbour)
      context.say(`${neighbour.name}: starting the relay`)
      const seconds = isAlone(neighbour) ? context.seconds / 2 : context.seconds
      const measured = await measure(url, neighbour, { ...context, seconds })
      context.say(`${neighbour.name}: p99 ${rounded(p99(measured.steady))} ms`)
      all.push(measured)
      await server.drop(url)
    }
    const usual = p99(all.filter(isAlone).flatMap(({ steady }) => steady))
    return {
      tables: tablesOf(all, usual),
      figures: [
        { name: 'alone, p99', value: usual, unit: 'ms' },
        ...all.filter((each) => !isAlone(each)).flatMap((each) => figuresOf(each, usual)),
        ...growthOf(all),
      ],
      environment: server.environment,
      broken: all.flatMap((each) => faultsOf(each, context.deadlineSeconds).map((fault) => `${each.name}: ${fault}`)),
    }
  },
}

const isAlone = ({ name }: { readonly name: string }): boolean => name.startsWith('alone')
const p99 = (latencies: readonly number[]): number => percentile(latencies, 0.99)
const missing = (latencies: readonly number[]): number => latencies.filter((ms) => ms === Infinity).length
const mb = (bytes: number): number => bytes / 1e6

/** Leaves no vacuum and no checkpoint to run during the measurement. */
async function preload(url: string, neighbour: Neighbour): Promise<void> {
  if (neighbour.preload === undefined) return
  await using client = await openClient(url)
  await neighbour.preload(client)
  await client.query('vacuum analyze')
  await client.query('checkpoint')
}

function figuresOf({ name, readingSeconds, starting, steady, last }: Measured, usual: number): Figure[] {
  return [
    { name: `${name}, reading past the backlog`, value: readingSeconds, unit: 's' },
    { name: `${name}, p99 while starting`, value: p99(starting), unit: 'ms' },
    { name: `${name}, p99`, value: p99(steady), unit: 'ms' },
    {
      name: `${name}, p99 compared with alone`,
      value: p99(steady) / usual,
      unit: '',
      target: { atMost: 2, tolerance: 0 },
    },
    { name: `${name}, peak heap`, value: mb(last.peak.heap), unit: 'MB', target: { atMost: 300, tolerance: 0 } },
    { name: `${name}, heap after GC`, value: mb(last.memory.heapUsed), unit: 'MB' },
  ]
}

/** Two equal heaps differ by compiled code and by what the last poll returned, so this target has a tolerance. */
function growthOf(all: readonly Measured[]): Figure[] {
  const [small, large] = all.filter(({ name }) => name.startsWith('dead'))
  if (small === undefined || large === undefined) return []
  const name = `${large.name}, heap after GC compared with ${small.name}`
  const value = large.last.memory.heapUsed / small.last.memory.heapUsed
  return [{ name, value, unit: '', target: { atMost: 1, tolerance: 0.1 } }]
}

function faultsOf({ readingSeconds, starting, steady, last }: Measured, deadlineSeconds: number): string[] {
  const count = missing(starting) + missing(steady)
  return [
    ...(count > 0 ? [`${count} of ${starting.length + steady.length} healthy events never arrived`] : []),
    ...(readingSeconds === Infinity ? [`the relay had not read past the backlog after ${deadlineSeconds} s`] : []),
    ...last.faults,
  ]
}

function tablesOf(all: readonly Measured[], usual: number): Table[] {
  const rows = (cells: (measured: Measured) => number[]): string[][] =>
    all.map((each) => [each.name, ...cells(each).map((value) => (value === Infinity ? 'never' : rounded(value)))])
  const head = ['', 'events', 'never arrived', 'p50 ms', 'p99 ms', 'most ms']
  const summary = (ms: readonly number[]): number[] => [
    ms.length,
    missing(ms),
    ...[0.5, 0.99, 1].map((share) => percentile(ms, share)),
  ]
  return [
    {
      title: `A healthy topic with ${healthyPerSecond} events/s, from commit to publish, in the steady state`,
      head: [...head, 'p99 of alone', 'truncated polls'],
      rows: rows(({ steady, truncated }) => [...summary(steady), p99(steady) / usual, truncated]),
    },
    {
      title: 'The same while a newly started relay reads past the backlog',
      head: [...head, 'read past after s'],
      rows: rows(({ starting, readingSeconds }) => [...summary(starting), readingSeconds]),
    },
    {
      title: 'Memory of the relay, and the most that it had in calls to slow destinations',
      head: ['', 'peak heap MB', 'heap after GC MB', 'process MB', 'slow events', 'slow MB'],
      rows: rows(({ last: { peak, memory } }) => [
        mb(peak.heap),
        mb(memory.heapUsed),
        mb(memory.rss),
        peak.events,
        mb(peak.bytes),
      ]),
    },
  ]
}
