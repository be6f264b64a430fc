import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { brokerPlans } from '@inorder/harness-brokers'
import { type Benchmark, type BenchmarkContext, type BenchmarkResult, wanted } from './benchmark.ts'
import { type Figure, rounded } from './figure.ts'
import { measureWholePath, steadyPerSecond } from './pipeline/commit-to-effect.ts'
import type { Measured } from './pipeline/orders.ts'
import { measureRestart } from './pipeline/restart.ts'
import { type Entry, type Part, playRounds } from './pipeline/shares.ts'
import { startBenchmarkServer } from './server.ts'
import { mean, meanRatio } from './statistics.ts'

const repository = fileURLToPath(new URL('../..', import.meta.url))
const kinds = ['redis', 'kafka', 'rabbitmq'] as const
/** The rates of an emulator say nothing about Amazon's service, so SQS is measured only on request. */
const allKinds = [...kinds, 'sqs'] as const

/** A way to run a part, with its least rate as a share of the hand-written code. */
interface Variant extends Pick<Entry, 'name' | 'options' | 'wrapper'> {
  readonly atLeast?: number
}

/** The wrapper does the same work for every broker, so it is measured only with the quickest broker. */
const wrapped: readonly Variant[] = [
  { name: 'relay to Redis, wrapped', wrapper: 'without metrics' },
  { name: 'relay to Redis, wrapped with metrics', wrapper: 'with metrics' },
]

type Parts = Readonly<Record<string, Part & { readonly variants: readonly Variant[] }>>

const parts: Parts = {
  ...Object.fromEntries(
    kinds.map((broker) => {
      const name = `relay to ${brokerPlans[broker].title}`
      const variants = broker === 'redis' ? [{ name, atLeast: 0.75 }, ...wrapped] : [{ name, atLeast: 0.65 }]
      return [`relay ${broker}`, { task: 'relay', broker, events: 20_000, keys: 10_000, warmUps: 2, variants }]
    }),
  ),
  consumer: {
    task: 'consume',
    broker: 'redis',
    events: 4000,
    keys: 1000,
    warmUps: 2,
    variants: [
      { name: 'consumer', atLeast: 0.25 },
      { name: 'consumer, 50 keys a transaction', atLeast: 0.5, options: { keysPerTransaction: 50 } },
    ],
  },
  writer: { task: 'write', events: 1000, keys: 1000, warmUps: 6, variants: [{ name: 'writer', atLeast: 0.8 }] },
}

const fewKeys = { task: 'consume', broker: 'redis', events: 4000, keys: 100, warmUps: 1 } as const
const withBatches = (name: string): Variant[] => [
  { name },
  { name: `${name}, 10 events a transaction`, options: { eventsPerTransaction: 10 } },
]

/** These parts run only if `--only` names them, and so do `memory` and `restart`. */
const partsOnRequest: Parts = {
  sqs: { task: 'relay', broker: 'sqs', events: 2000, keys: 2000, warmUps: 2, variants: [{ name: 'relay to SQS' }] },
  ...Object.fromEntries(
    allKinds.map((broker) => {
      const variants = [{ name: `one key to ${brokerPlans[broker].title}` }]
      // The other adapters wait for the acknowledgement of each event before they send the next event of its key.
      const events = broker === 'redis' || broker === 'kafka' ? 20_000 : 1000
      return [`one key ${broker}`, { task: 'relay', broker, events, keys: 1, warmUps: 2, variants }]
    }),
  ),
  'handler quick': { ...fewKeys, variants: withBatches('immediate handler') },
  'handler slow': { ...fewKeys, handlerMs: 10, variants: withBatches('handler of 10 ms') },
}

/** Disks and background work would hide the difference between two programs in noise. */
const quietServer = {
  fsync: 'off',
  full_page_writes: 'off',
  autovacuum: 'off',
  max_wal_size: '8GB',
  checkpoint_timeout: '1h',
}

export const pipeline: Benchmark = {
  name: 'pipeline',
  about: 'rate and latency from commit to effect, and relay, consumer and writer compared with hand-written code',
  seconds: 60,
  async run(context) {
    const other = context.also === undefined ? undefined : resolve(process.env.INIT_CWD ?? '', context.also)
    if (other !== undefined && !existsSync(join(other, 'packages/core/dist')))
      throw new Error(`--also: ${other} has no built packages. Run npm run build there.`)
    context.say('building the packages')
    execFileSync('npx', ['turbo', 'run', 'build', '--output-logs=errors-only'], {
      cwd: repository,
      stdio: ['ignore', 2, 2],
    })
    const [whole, shares] = [await measurePaths(context), await measureShares(context, other)]
    const results = [whole, shares, await measureMemoryAndRestarts(context)]
    return {
      tables: results.flatMap(({ tables }) => tables).filter(({ rows }) => rows.length > 0),
      figures: results.flatMap(({ figures }) => figures),
      environment: shares.environment,
      broken: results.flatMap(({ broken }) => broken),
    }
  },
}

async function measurePaths(context: BenchmarkContext): Promise<Omit<BenchmarkResult, 'environment'>> {
  const [rows, figures, broken]: [string[][], Figure[], string[]] = [[], [], []]
  for (const kind of kinds.filter((each) => wanted(context.only, `effect ${each}`))) {
    context.say(`from commit to effect through ${brokerPlans[kind].title}`)
    const { p50, p99, rate } = await measureWholePath(kind, repository, context, broken)
    const name = `commit to effect through ${brokerPlans[kind].title}`
    rows.push([brokerPlans[kind].title, ...[p50, p99, rate].map(rounded)])
    figures.push(
      { name: `${name}, p50`, value: p50, unit: 'ms' },
      { name: `${name}, p99`, value: p99, unit: 'ms' },
      { name: `${name}, rate`, value: rate, unit: 'events/s' },
    )
  }
  const title = `From commit to effect, with default options and fsync. Latency at ${steadyPerSecond} events a second`
  return { tables: [{ title, head: ['', 'p50 ms', 'p99 ms', 'most events/s'], rows }], figures, broken }
}

async function measureShares(context: BenchmarkContext, other: string | undefined): Promise<BenchmarkResult> {
  await using server = await startBenchmarkServer(quietServer)
  const [rows, figures, broken]: [string[][], Figure[], string[]] = [[], [], []]
  for (const [partName, { variants, ...usual }] of Object.entries({
    ...parts,
    ...(context.only && partsOnRequest),
  }).filter(([name]) => wanted(context.only, name))) {
    const part = { ...usual, events: context.rows ?? usual.events, keys: context.keys ?? usual.keys }
    const entries: (Entry & { readonly atLeast?: number })[] = [
      { name: `${variants[0]?.name ?? partName} by hand`, checkout: repository, isByHand: true },
      ...variants.map((variant) => ({ ...variant, checkout: repository })),
      ...(other === undefined ? [] : [{ name: `${variants[0]?.name ?? partName} of --also`, checkout: other }]),
    ]
    const played = await playRounds(server, part, entries, context, broken)
    // The speed of a shared core changes within seconds. Scaling takes that out for relays, and adds noise for the others.
    const rateOf = ({ rate, probe }: Measured): number => (part.task === 'relay' ? rate * probe : rate)
    for (const [index, { name, atLeast, wrapper }] of entries.entries()) {
      const rounds = played[index] ?? []
      const { ratio, error } = meanRatio(rounds.map(rateOf), played[0]?.map(rateOf) ?? [])
      const means = (['rate', 'node', 'postgres'] as const).map((of) => rounded(mean(rounds.map((round) => round[of]))))
      const ofBare = wrapper && meanRatio(rounds.map(rateOf), played[1]?.map(rateOf) ?? [])
      const shares = [index === 0 ? undefined : { ratio, error }, ofBare].map((share) =>
        share ? `${share.ratio.toFixed(2)} ± ${share.error.toFixed(2)}` : '',
      )
      rows.push([name, String(rounds.length), ...means, ...shares])
      if (ofBare) figures.push({ name: `${name}, share of the bare rate`, value: ofBare.ratio, unit: '' })
      if (atLeast !== undefined)
        figures.push({
          name: `${name}, share of the hand-written rate`,
          value: ratio,
          unit: '',
          target: { atLeast, tolerance: error / atLeast },
        })
    }
  }
  const head = ['', 'rounds', 'events/s', 'Node µs', 'server µs', 'share of the hand-written rate', 'of the bare rate']
  const title = 'Each stage compared with hand-written code, without fsync. The error is twice the standard error'
  return { tables: [{ title, head, rows }], figures, environment: server.environment, broken }
}

async function measureMemoryAndRestarts(context: BenchmarkContext): Promise<Omit<BenchmarkResult, 'environment'>> {
  const { only = [], repetitions } = context
  const [figures, broken]: [Figure[], string[]] = [[], []]
  for (const [name, usual] of Object.entries({
    ...parts,
    ...partsOnRequest,
    consumer: { ...fewKeys, events: 10_000 },
  })) {
    if (!/^(relay|sqs|consumer)/.test(name) || !wanted(only, `memory ${name}`)) continue
    await using server = await startBenchmarkServer(quietServer)
    async function megabytesWith(events: number): Promise<number> {
      const part = { ...usual, events, warmUps: 0, samplesMemory: true } as const
      const played = await playRounds(server, part, [{ name, checkout: repository }], context, broken)
      return played[0]?.[0]?.megabytes ?? Number.NaN
    }
    const events = context.rows ?? usual.events
    const [small, large] = [await megabytesWith(events), await megabytesWith(10 * events)]
    const limit = name === 'consumer' && { target: { atMost: 1.1, tolerance: 0 } }
    figures.push(
      { name: `${name}, memory with ${rounded(events)} events`, value: small, unit: 'MB' },
      { name: `${name}, factor with ten times the backlog`, value: large / small, unit: '', ...limit },
    )
  }
  for (const kind of allKinds.filter((each) => wanted(only, `restart ${each}`))) {
    await using server = await startBenchmarkServer()
    const value = await measureRestart(server, kind, repository, repetitions)
    figures.push({
      name: `restart of ${brokerPlans[kind].title}`,
      value,
      unit: 's',
      target: { atMost: 2, tolerance: 0 },
    })
  }
  const rows = figures.map(({ name, value, unit }) => [name, `${rounded(value)} ${unit}`])
  return { tables: [{ title: 'Memory and restarts', head: ['', 'result'], rows }], figures, broken }
}
