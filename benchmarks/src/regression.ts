import type { RelayOptions } from '@inorder/core'
import { extractReleasedCore, latestRelease } from '../../test/chaos/released-core.ts'
import { type AskedProcess, openProcess } from './ask-process.ts'
import { type Benchmark, type BenchmarkContext, wanted } from './benchmark.ts'
import { type Figure, rounded } from './figure.ts'
import { inFlight } from './peers/contender.ts'
import { inorder } from './peers/contenders/inorder.ts'
import { describeVerdict } from './peers/judge.ts'
import type { Backlog } from './peers/work.ts'
import type { DrainAnswer, DrainOrder } from './regression/drain-process.ts'
import { type BenchmarkServer, openClient, startBenchmarkServer } from './server.ts'
import { median, spreadOf } from './statistics.ts'

type Version = AskedProcess<DrainOrder, DrainAnswer>
type Drain = Extract<DrainAnswer, { kind: 'drained' }>

interface Case {
  readonly name: string
  readonly backlog: Backlog
  readonly options: Partial<RelayOptions>
}

const program = new URL('regression/drain-process.ts', import.meta.url)
const settings = {
  defaults: {},
  [`${inFlight} in flight`]: { maxInFlight: inFlight, maxInFlightPerDestination: inFlight },
}

export const regression: Benchmark = {
  name: 'regression',
  about: 'drain speed of the working tree compared with the latest release',
  async run(context) {
    const events = context.rows ?? 20_000
    const cases = casesOf(events).filter(({ name }) => wanted(context.only, name))
    await using server = await startBenchmarkServer()
    await using core = await extractReleasedCore(latestRelease)
    await using current: Version = await openProcess(program, 'the working tree', [])
    await using released: Version = await openProcess(program, latestRelease, core.nodeOptions)
    const warmUp = { name: 'warm-up', backlog: { events, keys: Math.min(1000, events) }, options: {} }
    await drainInTurns(server, [current, released], warmUp, { ...context, repetitions: 1 })
    const rows: string[][] = []
    const figures: Figure[] = []
    const broken: string[] = []
    for (const each of cases) {
      const { name } = each
      const [ours = [], theirs = []] = await drainInTurns(server, [current, released], each, context)
      const ratio = spreadOf(ours.map(({ rate }, pair) => rate / (theirs[pair]?.rate ?? Number.NaN)))
      const medians = (of: 'rate' | 'cpuMicros'): number[] =>
        [ours, theirs].map((drains) => median(drains.map((drain) => drain[of])))
      rows.push([
        name,
        ...[...medians('rate'), ratio.median, ratio.least, ratio.most, ...medians('cpuMicros')].map(rounded),
      ])
      figures.push({
        name: `${name}, rate compared with the release`,
        value: ratio.median,
        unit: '',
        target: { atLeast: 0.95, tolerance: 0 },
      })
      broken.push(...faultsOf(`${name}, working tree`, ours), ...faultsOf(`${name}, release`, theirs))
    }
    const title = `Drain of ${rounded(events)} events compared with release ${latestRelease}, median of ${context.repetitions} pairs`
    const head = ['', 'events/s', 'release events/s', 'ratio', 'least', 'most', 'relay µs', 'release µs']
    return {
      tables: [{ title, head, rows }],
      figures,
      broken,
      environment: { ...server.environment, release: latestRelease },
    }
  },
}

function casesOf(events: number): Case[] {
  return [1, 100, 1000, 20_000].flatMap((keys) =>
    Object.entries(settings).map(([setting, options]) => ({
      name: `${keys} keys with ${setting}`,
      backlog: { events, keys: Math.min(keys, events) },
      options,
    })),
  )
}

/** The drains of each version. Each has its own schema, so that the cost of a new index counts. */
async function drainInTurns(
  server: BenchmarkServer,
  versions: readonly Version[],
  { name, backlog, options }: Case,
  { repetitions, say }: BenchmarkContext,
): Promise<Drain[][]> {
  const sides = await Promise.all(
    versions.map(async (version) => {
      const template = await server.postgres.createDatabase()
      await version.ask({ kind: 'migrate', url: template })
      await using client = await openClient(template)
      await inorder.preload(client, backlog)
      await client.query('vacuum analyze')
      return { version, template, drains: [] as Drain[] }
    }),
  )
  for (let repetition = 1; repetition <= repetitions; repetition++) {
    for (const { version, template, drains } of repetition % 2 === 1 ? sides : sides.toReversed()) {
      const url = await server.copy(template)
      drains.push((await version.ask({ kind: 'drain', url, backlog, options })) as Drain)
      await server.drop(url)
    }
    const rates = sides.map(({ drains }) => rounded(drains.at(-1)?.rate ?? Number.NaN))
    say(`${name}, ${repetition}/${repetitions}: ${rates.join(' events/s, the release ')}`)
  }
  for (const { template } of sides) await server.drop(template)
  return sides.map(({ drains }) => drains)
}

function faultsOf(name: string, drains: readonly Drain[]): string[] {
  return drains
    .filter(
      ({ verdict: { arrived, expected, outOfOrder, duplicates } }) => arrived < expected || outOfOrder + duplicates > 0,
    )
    .map(({ verdict }) => `${name}: ${describeVerdict(verdict)}`)
}
