import { brokerPlans } from '@inorder/harness-brokers'
import { type Benchmark, type BenchmarkContext, type BenchmarkResult, formatEnvironment, wanted } from './benchmark.ts'
import { buildPackages, otherCheckout, repository } from './build-packages.ts'
import { type Figure, rounded, shareTarget } from './figure.ts'
import { measureWholePath, steadyPerSecond } from './pipeline/commit-to-effect.ts'
import { measureFarKafka } from './pipeline/far-kafka.ts'
import { imports, measureImports } from './pipeline/import.ts'
import type { Measured } from './pipeline/orders.ts'
import { measureRestart } from './pipeline/restart.ts'
import { entriesOf, type Part, playRounds, quietServer, relayBacklog } from './pipeline/shares.ts'
import { type Size, sizes, smallSize, namesAtSize, wantedAtSize } from './pipeline/sizes.ts'
import { startBenchmarkServer } from './server.ts'
import { mean, meanRatio } from './statistics.ts'

// Three kinds of parts run only if `--only` names them, and have payloads of 200 bytes:
//
// - `one key` is the relay with a single key, on each broker. On RabbitMQ and SQS, the adapter waits for each acknowledgement, so that a refused
//   event is never overtaken. The hand-written code does not wait.
// - `memory` is the most memory in heap and buffers, after a garbage collection every 500 ms. It is measured again with ten times the backlog, for
//   which the consumer may need a tenth more.
// - `restart` is the longest time from a broker's return to the first published event, after the broker was killed (SQS: frozen) for 3 seconds.

const kinds = ['redis', 'kafka', 'rabbitmq'] as const
/** The rates of an emulator say little about Amazon's service, so SQS has no target, and only its relay is measured. */
const allKinds = [...kinds, 'sqs'] as const

interface NamedPart extends Part {
  readonly name: string
  readonly title: string
  /** The lowest acceptable rate, as a share of the hand-written rate. */
  readonly atLeast?: number | undefined
  /** Whether the part gets only a quarter of `--seconds`. */
  readonly isBrief?: boolean
}

/** These shares guard what Inorder reaches on two cores, with room for the differences between runs. */
const leastShares = { redis: 0.68, kafka: 0.58, rabbitmq: 0.65, sqs: undefined }
const backlogs: Readonly<Record<Size, number>> = { '200 B': relayBacklog.events, '5 KB': 5000, '20 KB': 2000 }
const backlogsOfSqs: Readonly<Record<Size, number>> = { '200 B': 1000, '5 KB': 500, '20 KB': 250 }

function relayPart(broker: (typeof allKinds)[number], size: Size): NamedPart {
  const events = (broker === 'sqs' ? backlogsOfSqs : backlogs)[size]
  // The hand-written relay can send several requests to SQS at a time only if each key occurs once.
  const keys = broker === 'sqs' ? events : events / 2
  const atLeast = size === smallSize ? leastShares[broker] : undefined
  const [name, title] = [`relay ${broker}`, `relay to ${brokerPlans[broker].title}, ${size}`]
  return { ...relayBacklog, name, title, broker, size, events, keys, atLeast, isBrief: atLeast === undefined }
}

const parts: readonly NamedPart[] = [
  ...allKinds.flatMap((broker) => sizes.map((size) => relayPart(broker, size))),
  { name: 'writer', title: 'writer', task: 'write', events: 1000, keys: 1000, warmUps: 6, atLeast: 0.65 },
]

/** These parts run only if `--only` names them, and so do `memory` and `restart`. */
const partsOnRequest = allKinds.map((broker): NamedPart => {
  const title = `one key to ${brokerPlans[broker].title}`
  // The other adapters wait for the acknowledgement of each event before they send the next event of its key.
  const events = broker === 'redis' || broker === 'kafka' ? 20_000 : 1000
  return { name: `one key ${broker}`, title, task: 'relay', broker, events, keys: 1, warmUps: 2 }
})

const paths = kinds.flatMap((kind) => sizes.map((size) => ({ kind, size })))
const memoryParts = [
  ...allKinds.map((broker) => relayPart(broker, smallSize)),
  { name: 'consumer', task: 'consume', broker: 'redis', events: 10_000, keys: 100 } as const,
]

/** Only a target needs a small error, so the parts without a target can be brief, which keeps a full run short. */
function briefly(context: BenchmarkContext): BenchmarkContext {
  return { ...context, seconds: context.seconds / 4 }
}

export const pipeline: Benchmark = {
  name: 'pipeline',
  about: 'rate and latency through each broker, and relay and writer compared with hand-written code',
  seconds: 60,
  parts: () => [
    ...paths.flatMap(({ kind, size }) => namesAtSize(`effect ${kind}`, size)),
    ...[...parts, ...partsOnRequest].flatMap(({ name, size }) => (size ? namesAtSize(name, size) : name)),
    ...memoryParts.map(({ name }) => `memory ${name}`),
    ...allKinds.map((kind) => `restart ${kind}`),
    ...imports.map(({ part }) => part),
    'far kafka',
  ],
  async run(context) {
    // A wrong folder in `--also` should fail before the first measurement.
    otherCheckout(context)
    buildPackages(context)
    const [whole, shares] = [await measurePaths(context), await measureShares(context)]
    const results = [whole, shares, await measureMemoryAndRestarts(context), await measureImports(context)]
    if (wanted(context.only, 'far kafka')) results.push(await measureFarKafka(context))
    return {
      tables: results.flatMap(({ tables }) => tables).filter(({ rows }) => rows.length > 0),
      figures: results.flatMap(({ figures }) => figures),
      environment: {
        ...shares.environment,
        ...whole.environment,
        'but the stages, the imports and the far Kafka have': formatEnvironment(quietServer),
      },
      broken: results.flatMap(({ broken }) => broken),
    }
  },
}

async function measurePaths(context: BenchmarkContext): Promise<BenchmarkResult> {
  const environment = {}
  const [rows, figures, broken]: [string[][], Figure[], string[]] = [[], [], []]
  for (const { kind, size } of paths.filter((path) => wantedAtSize(context.only, `effect ${path.kind}`, path.size))) {
    const path = `${brokerPlans[kind].title}, ${size}`
    const name = `commit to effect through ${path}`
    context.say(`from ${name}`)
    const timed = size === smallSize ? context : briefly(context)
    const { p50, p99, rate, ...server } = await measureWholePath(kind, size, repository, timed, broken)
    Object.assign(environment, server.environment)
    rows.push([path, ...[p50, p99, rate].map(rounded)])
    figures.push(
      { name: `${name}, p50`, value: p50, unit: 'ms' },
      { name: `${name}, p99`, value: p99, unit: 'ms' },
      { name: `${name}, rate`, value: rate, unit: 'events/s' },
    )
  }
  const title = `From commit to effect, with default options and fsync. Latency at ${steadyPerSecond} events a second`
  return { tables: [{ title, head: ['', 'p50 ms', 'p99 ms', 'most events/s'], rows }], figures, environment, broken }
}

async function measureShares(context: BenchmarkContext): Promise<BenchmarkResult> {
  await using server = await startBenchmarkServer(quietServer)
  const [rows, figures, broken]: [string[][], Figure[], string[]] = [[], [], []]
  const { only } = context
  for (const { name: selector, title, atLeast, isBrief, ...usual } of only ? [...parts, ...partsOnRequest] : parts) {
    if (!(usual.size ? wantedAtSize(only, selector, usual.size) : wanted(only, selector))) continue
    const part = { ...usual, events: context.rows ?? usual.events, keys: context.keys ?? usual.keys }
    const entries = entriesOf(title, context)
    const played = await playRounds(server, part, entries, isBrief ? briefly(context) : context, broken)
    // The speed of a shared core changes within seconds. Scaling takes that out for relays, and adds noise for the others.
    const rateOf = ({ rate, probe }: Measured): number => (part.task === 'relay' ? rate * probe : rate)
    for (const [index, { name }] of entries.entries()) {
      const rounds = played[index] ?? []
      const { ratio, error } = meanRatio(rounds.map(rateOf), played[0]?.map(rateOf) ?? [])
      const means = (['rate', 'node', 'postgres'] as const).map((of) => rounded(mean(rounds.map((round) => round[of]))))
      rows.push([name, String(rounds.length), ...means, index === 0 ? '' : `${ratio.toFixed(2)} ± ${error.toFixed(2)}`])
      if (index === 1 && atLeast !== undefined)
        figures.push({
          name: `${title}, share of the hand-written rate`,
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
  for (const { name, ...usual } of memoryParts) {
    if (!wanted(only, `memory ${name}`)) continue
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
