import { type Benchmark, type BenchmarkContext, wanted } from './benchmark.ts'
import { buildPackages, repository } from './build-packages.ts'
import { rounded } from './figure.ts'
import { entriesOf, playRounds, quietServer, relayBacklog } from './pipeline/shares.ts'
import { type Size, sizes, smallSize, namesAtSize, wantedAtSize } from './pipeline/sizes.ts'
import { drainEvents, leastShareWithTelemetry, loadsOf, setups } from './production/plan.ts'
import { rateRow, type Row, type Section, sectionOf, sectionsOf } from './production/report.ts'
import { playSetup, type Series } from './production/rounds.ts'
import { startBenchmarkServer } from './server.ts'
import { mean, median } from './statistics.ts'

export const production: Benchmark = {
  name: 'production',
  about: 'rate, latency and cost with a network, telemetry, an ORM and a pooler, compared with hand-written code',
  seconds: 5,
  parts: (options) => [
    ...setups.flatMap((setup) =>
      loadsOf(options).flatMap(({ name, size = smallSize }) => namesAtSize(`${setup} ${name}`, size)),
    ),
    'relay',
    ...sizes.flatMap((size) => namesAtSize('drain', size)),
  ],
  async run(context) {
    buildPackages(context)
    const [all, broken]: [Series[], string[]] = [[], []]
    const environment: Record<string, string> = {}
    for (const setup of setups) {
      const loads = loadsOf(context).filter(({ name, size = smallSize }) =>
        wantedAtSize(context.only, `${setup} ${name}`, size),
      )
      if (loads.length === 0) continue
      const open = new AsyncDisposableStack()
      const played = await playSetup(open, setup, loads, context, broken).finally(() => open.disposeAsync())
      all.push(...played.series)
      const times = played.series.flatMap(({ turns }) => turns.map(({ consumer }) => consumer.roundTripMs))
      Object.assign(environment, played.environment, { [`round trip of ${setup}`]: `${rounded(median(times))} ms` })
    }
    const sections = sectionsOf(all)
    if (wanted(context.only, 'relay')) sections.push(await measureRelay(context, broken))
    const drained = sizes.filter((size) => wantedAtSize(context.only, 'drain', size))
    if (drained.length > 0) sections.push(...(await measureDrains(drained, context, broken)))
    return {
      tables: sections.map(({ table }) => table).filter(({ rows }) => rows.length > 0),
      figures: sections.flatMap(({ figures }) => figures),
      environment,
      broken,
    }
  },
}

/** Telemetry costs CPU time, so its price is highest where the relay waits for neither a network nor a disk. */
async function measureRelay(context: BenchmarkContext, broken: string[]): Promise<Section> {
  await using server = await startBenchmarkServer(quietServer)
  const part = { ...relayBacklog, broker: 'redis', events: context.rows ?? relayBacklog.events } as const
  const bare = { name: 'relay without telemetry', checkout: repository }
  const observed = { name: 'relay with telemetry', checkout: repository, hasTelemetry: true }
  const played = await playRounds(server, part, [bare, observed], context, broken)
  const [bareRates = [], observedRates = []] = played.map((rounds) => rounds.map(({ rate }) => rate))
  return sectionOf('The relay alone publishes a backlog to Redis, without a network delay and without fsync', [
    rateRow(bare.name, bareRates, bareRates),
    rateRow(observed.name, observedRates, bareRates, leastShareWithTelemetry),
  ])
}

/** With one event for each key and a network delay, a relay is slow if it needs a round trip for each key. */
async function measureDrains(
  drained: readonly Size[],
  context: BenchmarkContext,
  broken: string[],
): Promise<Section[]> {
  await using server = await startBenchmarkServer(quietServer)
  const [rows, versions]: [Row[], Row[]] = [[], []]
  for (const size of drained) {
    const events = context.rows ?? drainEvents[size]
    const part = {
      ...relayBacklog,
      broker: 'redis',
      size,
      events,
      keys: context.keys ?? events,
      hasNetwork: true,
    } as const
    const entries = entriesOf(`drain ${size}`, context)
    const played = await playRounds(server, part, entries, context, broken)
    const rates = played.map((rounds) => rounds.map(({ rate }) => rate))
    const [byHand = [], own = [], other] = rates
    for (const [index, { name }] of entries.entries()) {
      const { values } = rateRow(name, rates[index] ?? [], byHand)
      const perEvent = (cost: 'roundTrips' | 'node' | 'postgres'): number =>
        mean(played[index]?.map((round) => round[cost]) ?? [])
      rows.push({
        name,
        values: {
          ...values,
          'round trips': perEvent('roundTrips'),
          'Node µs': perEvent('node'),
          'server µs': perEvent('postgres'),
        },
      })
    }
    if (other !== undefined) versions.push(rateRow(`drain ${size}, Inorder compared with --also`, own, other))
  }
  return [
    sectionOf(
      'The relay alone publishes a backlog with many keys to Redis, with the network delay and without fsync. Costs are for one event',
      rows,
    ),
    sectionOf('The same drains, as a share of the rate of the checkout in --also', versions),
  ]
}
