import { brokerPlans } from '@inorder/harness-brokers'
import { type Benchmark, type BenchmarkContext, type BenchmarkResult, wanted } from './benchmark.ts'
import { buildPackages, otherCheckout, repository } from './build-packages.ts'
import { type Figure, rounded, shareTarget } from './figure.ts'
import { measureWholePath, steadyPerSecond } from './pipeline/commit-to-effect.ts'
import type { Measured } from './pipeline/orders.ts'
import { measureRestart } from './pipeline/restart.ts'
import { type Entry, type Part, playRounds, quietServer, relayBacklog } from './pipeline/shares.ts'
import { startBenchmarkServer } from './server.ts'
import { mean, meanRatio } from './statistics.ts'

const kinds = ['redis', 'kafka', 'rabbitmq'] as const
/** The rates of an emulator say nothing about Amazon's service, so SQS is measured only on request. */
const allKinds = [...kinds, 'sqs'] as const

/** A part may have a lowest acceptable rate, as a share of the hand-written rate. */
type Parts = Readonly<Record<string, Part & { readonly title: string; readonly atLeast?: number }>>

const parts: Parts = {
  ...Object.fromEntries(
    kinds.map((broker) => {
      const title = `relay to ${brokerPlans[broker].title}`
      return [`relay ${broker}`, { ...relayBacklog, broker, title, atLeast: broker === 'redis' ? 0.75 : 0.65 }]
    }),
  ),
  writer: { task: 'write', events: 1000, keys: 1000, warmUps: 6, title: 'writer', atLeast: 0.8 },
}

/** These parts run only if `--only` names them, and so do `memory` and `restart`. */
const partsOnRequest: Parts = {
  sqs: { task: 'relay', broker: 'sqs', events: 2000, keys: 2000, warmUps: 2, title: 'relay to SQS' },
  ...Object.fromEntries(
    allKinds.map((broker) => {
      const title = `one key to ${brokerPlans[broker].title}`
      // The other adapters wait for the acknowledgement of each event before they send the next event of its key.
      const events = broker === 'redis' || broker === 'kafka' ? 20_000 : 1000
      return [`one key ${broker}`, { task: 'relay', broker, events, keys: 1, warmUps: 2, title }]
    }),
  ),
}

export const pipeline: Benchmark = {
  name: 'pipeline',
  about: 'rate and latency through each broker, and relay and writer compared with hand-written code',
  seconds: 60,
  async run(context) {
    const other = otherCheckout(context)
    buildPackages(context)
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
  for (const [, { title, atLeast, ...usual }] of Object.entries({
    ...parts,
    ...(context.only && partsOnRequest),
  }).filter(([name]) => wanted(context.only, name))) {
    const part = { ...usual, events: context.rows ?? usual.events, keys: context.keys ?? usual.keys }
    const entries: Entry[] = [
      { name: `${title} by hand`, checkout: repository, isByHand: true },
      { name: title, checkout: repository },
      ...(other === undefined ? [] : [{ name: `${title} of --also`, checkout: other }]),
    ]
    const played = await playRounds(server, part, entries, context, broken)
    // The speed of a shared core changes within seconds. Scaling takes that out for relays, and adds noise for the others.
    const rateOf = ({ rate, probe }: Measured): number => (part.task === 'relay' ? rate * probe : rate)
    for (const [index, { name }] of entries.entries()) {
      const rounds = played[index] ?? []
      const { ratio, error } = meanRatio(rounds.map(rateOf), played[0]?.map(rateOf) ?? [])
      const means = (['rate', 'node', 'postgres'] as const).map((of) => rounded(mean(rounds.map((round) => round[of]))))
      rows.push([name, String(rounds.length), ...means, index === 0 ? '' : `${ratio.toFixed(2)} ± ${error.toFixed(2)}`])
      if (name === title && atLeast !== undefined)
        figures.push({
          name: `${name}, share of the hand-written rate`,
          value: ratio,
          unit: '',
          target: shareTarget(atLeast, error),
        })
    }
  }
  const head = ['', 'rounds', 'events/s', 'Node µs', 'server µs', 'share of the hand-written rate']
  const heading = 'Each stage compared with hand-written code, without fsync. The error is twice the standard error'
  return { tables: [{ title: heading, head, rows }], figures, environment: server.environment, broken }
}

async function measureMemoryAndRestarts(context: BenchmarkContext): Promise<Omit<BenchmarkResult, 'environment'>> {
  const { only = [], repetitions } = context
  const [figures, broken]: [Figure[], string[]] = [[], []]
  for (const [name, usual] of Object.entries({
    ...parts,
    ...partsOnRequest,
    consumer: { task: 'consume', broker: 'redis', events: 10_000, keys: 100 } as const,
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
