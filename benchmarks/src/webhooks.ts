import type { Benchmark } from './benchmark.ts'
import { rounded } from './figure.ts'
import { startBenchmarkServer } from './server.ts'
import { percentile } from './statistics.ts'
import { type Measured, measure, type Run, transactionsPerSecond } from './webhooks/measure.ts'

// One relay with default options sends webhooks to 1,000 endpoints, which listen on local ports in another process. The relay looks up each endpoint
// in a table, as the guide to webhooks shows. A service commits 100 transactions a second, each with two events of one key. Latency runs from the
// commit until the request arrives.
//
// - 100 endpoints are faulty: 34 never answer, 33 answer with status 500, and 33 answer with status 429 and `Retry-After: 2`. Each starts with a
//   backlog of 100 events in 20 keys, and keeps getting new events.
// - Only the 900 healthy endpoints are measured. The target is a p99 of at most twice the p99 without faulty endpoints. That baseline is measured
//   half before and half after the run with faults.
// - The first 10 seconds have their own column, because the relay opens its connections during that time.
// - The run fails if an event arrives before the previous event of its key was accepted. It also fails if a healthy endpoint still lacks an event 5
//   seconds after the last commit.

const p99 = (latencies: readonly number[]): number => percentile(latencies, 0.99)

export const webhooks: Benchmark = {
  name: 'webhooks',
  about: 'latency of 900 webhook customers while 100 others hang, fail or throttle',
  // Longer than two timeouts of a request.
  seconds: 40,
  async run({ rows: customers = 1000, seconds, say }) {
    await using server = await startBenchmarkServer()
    const well: Run = { customers, seconds: seconds / 2, tenth: ['well'] }
    const runs: Readonly<Record<string, Run>> = {
      'all well, before': well,
      'a tenth is sick': { customers, seconds, tenth: ['hangs', 'fails', 'throttles'] },
      'all well, after': well,
    }
    const all: (Measured & { readonly name: string; readonly isWell: boolean })[] = []
    for (const [name, run] of Object.entries(runs)) {
      say(name)
      const url = await server.emptyOutbox()
      all.push({ name, isWell: run === well, ...(await measure(url, run)) })
      await server.drop(url)
    }
    const usual = p99(all.flatMap(({ isWell, steady }) => (isWell ? steady : [])))
    const sick = p99(all.flatMap(({ isWell, steady }) => (isWell ? [] : steady)))
    const table = {
      title: `${rounded(customers)} customers and ${2 * transactionsPerSecond} events/s: from commit to arrival at the well nine tenths, in ms`,
      head: [
        '',
        'events',
        'p50',
        'p99',
        'most',
        'p99, first 10 s',
        'out of order',
        'lookups',
        'requests that hang',
        'fail',
        'are throttled',
        'heap MB',
      ],
      rows: all.map(({ name, steady, starting, outOfOrder, lookups, requests, heap }) => [
        name,
        ...[
          steady.length,
          ...[0.5, 0.99, 1].map((share) => percentile(steady, share)),
          p99(starting),
          outOfOrder,
          lookups,
        ]
          .concat([requests.hangs, requests.fails, requests.throttles, heap / 1e6])
          .map(rounded),
      ]),
    }
    return {
      tables: [table],
      figures: [
        { name: 'all well, p99', value: usual, unit: 'ms' },
        { name: 'a tenth is sick, p99', value: sick, unit: 'ms' },
        { name: 'p99 compared with all well', value: sick / usual, unit: '', target: { atMost: 2, tolerance: 0 } },
      ],
      environment: server.environment,
      broken: all.flatMap((each) => faultsOf(each).map((fault) => `${each.name}: ${fault}`)),
    }
  },
}

function faultsOf({ starting, steady, outOfOrder, faults }: Measured): string[] {
  const missing = [...starting, ...steady].filter((ms) => ms === Infinity).length
  return [
    ...(missing > 0 ? [`${missing} events of well customers never arrived`] : []),
    ...(outOfOrder > 0 ? [`${outOfOrder} requests were out of order`] : []),
    ...faults,
  ]
}
