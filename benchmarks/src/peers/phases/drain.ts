import { type BenchmarkContext, wanted } from '../../benchmark.ts'
import { type Figure, rounded } from '../../figure.ts'
import { type BenchmarkServer, openClient } from '../../server.ts'
import { median, medianRatio, spreadOf } from '../../statistics.ts'
import { openConsumer } from '../consumer.ts'
import { type Contender, inFlight } from '../contender.ts'
import { contenders } from '../contenders.ts'
import { describeVerdict, judge, type Verdict } from '../judge.ts'
import { type Phase, type PhaseResult, settleDown } from '../phase.ts'
import { openServerCost } from '../server-cost.ts'
import { clock } from '../sink.ts'
import { type Backlog, writtenOf } from '../work.ts'

const defaultEvents = 20_000
/** A new process spends much of its first 20,000 events in code that is not yet optimised, so one load also runs in a warm process. */
const loads = [
  ...[1, 100, 1000, 20_000].map((keys) => ({ name: `${keys} keys`, keys, isWarm: false })),
  { name: 'warm', keys: 1000, isWarm: true },
]
const sink = { perRunMs: 1, perEventMs: 0 }
/** Time limit of a drain. A library that exceeds it is measured once, by the events that arrived. */
const capSeconds = 8
/** A warm-up has a much longer limit, so that a slow library delivers as many events in it as a fast library does. */
const warmUpCapSeconds = 120

interface Load extends Backlog {
  readonly isWarm: boolean
}

/** The result of one drain. CPU is in microseconds per event, WAL in bytes per event. */
interface Drain {
  readonly rate: number
  readonly relayCpu: number
  readonly serverCpu: number
  readonly wal: number
  readonly verdict: Verdict
  readonly warmUpEvents: number
}

interface Measured {
  readonly contender: Contender
  /** Address of the database with the backlog. Each drain uses a copy of it. */
  readonly template: string
  readonly drains: Drain[]
}

export const drain: Phase = {
  name: 'drain',
  parts: loads.map(({ name }) => `drain ${name}`),
  async run(server, context) {
    const events = context.rows ?? defaultEvents
    const results: PhaseResult[] = []
    for (const { name, keys, isWarm } of loads)
      if (wanted(context.only, `drain ${name}`))
        results.push(await drainAll(server, { events, keys: Math.min(keys, events), isWarm }, context))
    return {
      tables: results.flatMap(({ tables }) => tables),
      figures: results.flatMap(({ figures }) => figures),
      broken: results.flatMap(({ broken }) => broken),
      charts: results.flatMap(({ charts }) => charts),
    }
  },
}

/** Libraries take turns, each time in reverse order, so that other work on the machine slows down all of them. */
async function drainAll(
  server: BenchmarkServer,
  backlog: Load,
  { repetitions, say }: BenchmarkContext,
): Promise<PhaseResult> {
  const measured: Measured[] = []
  for (const contender of contenders)
    measured.push({ contender, template: await fillDatabase(server, contender, backlog), drains: [] })
  for (let repetition = 1; repetition <= repetitions; repetition++) {
    for (const each of repetition % 2 === 1 ? measured : measured.toReversed()) {
      const { contender, template, drains } = each
      if (drains.some(({ verdict }) => verdict.arrived < verdict.expected)) continue
      const url = await server.copy(template)
      const result = await drainOnce(server, each, url, backlog)
      await server.drop(url)
      drains.push(result)
      say(
        `${nameOf(backlog)}, ${repetition}/${repetitions}, ${contender.name}: ${rounded(result.rate)} events/s, ${describeVerdict(result.verdict)}`,
      )
    }
  }
  for (const { template } of measured) await server.drop(template)
  return report(backlog, measured)
}

/** Creates the database with the backlog that each drain copies. */
async function fillDatabase(server: BenchmarkServer, contender: Contender, backlog: Backlog): Promise<string> {
  const url = await server.postgres.createDatabase()
  await contender.prepare(url)
  await using client = await openClient(url)
  await contender.preload(client, backlog)
  await client.query('vacuum analyze')
  return url
}

async function drainOnce(
  server: BenchmarkServer,
  { contender, template }: Measured,
  url: string,
  backlog: Load,
): Promise<Drain> {
  await using client = await openClient(url)
  const warmUp = backlog.isWarm
    ? { url: await server.copy(template), events: backlog.events, capSeconds: warmUpCapSeconds }
    : undefined
  const consumer = await openConsumer(contender, url, sink, warmUp)
  if (warmUp !== undefined) {
    // Otherwise autovacuum would clean up after the warm-up, and its cost would count for the measured drain.
    await using warmUpClient = await openClient(warmUp.url)
    await settleDown(warmUpClient)
  }
  const cost = await openServerCost(server.postgres.pid, client)
  const began = clock()
  await consumer.start()
  const isComplete = await consumer.waitFor(backlog.events, capSeconds)
  const { deliveries } = consumer
  const lastAt = isComplete ? (deliveries.at(-1)?.[2] ?? began) : clock()
  // Stopping stores the outcomes of acknowledged events.
  const relayCpu = await consumer.stop()
  const { cpuSeconds, walBytes } = await cost()
  // The database is dropped only after the process has ended, because a library may close its connections late.
  if (warmUp !== undefined) await server.drop(warmUp.url)
  const arrived = Math.max(1, deliveries.length)
  return {
    rate: (deliveries.length * 1000) / (lastAt - began),
    relayCpu: (relayCpu * 1e6) / arrived,
    serverCpu: (cpuSeconds * 1e6) / arrived,
    wal: walBytes / arrived,
    verdict: judge(deliveries, writtenOf(backlog), await contender.left(client)),
    warmUpEvents: consumer.warmUpEvents,
  }
}

function nameOf({ keys, isWarm }: Load): string {
  return `drain, ${keys} keys${isWarm ? ', warm' : ''}`
}

function report(load: Load, measured: readonly Measured[]): PhaseResult {
  const { events, keys, isWarm } = load
  const name = nameOf(load)
  const keysText = keys === 1 ? 'one key' : `${rounded(keys)} keys`
  const isOurs = ({ contender }: Measured): boolean => contender.name.startsWith('inorder')
  const ratesOf = ({ drains }: Measured): number[] => drains.map(({ rate }) => rate)
  const cpuOf = ({ drains }: Measured): number => median(drains.map((each) => each.relayCpu + each.serverCpu))
  const [inorder] = measured
  const ours = inorder === undefined ? [] : ratesOf(inorder)
  const peers = measured.filter((each) => !isOurs(each))
  const cpu = Math.min(...peers.map(cpuOf))
  const figures: Figure[] = [
    ...measured.flatMap((each) => [
      { name: `${name}, ${each.contender.name}`, value: median(ratesOf(each)), unit: 'events/s' },
      { name: `${name}, ${each.contender.name}, CPU`, value: cpuOf(each), unit: 'µs' },
    ]),
  ]
  for (const each of measured.filter(isOurs)) {
    figures.push({
      name: `${name}, ${each.contender.name}, rate compared with the fastest other library`,
      value: median(ratesOf(each)) / Math.max(...peers.map((peer) => median(ratesOf(peer)))),
      unit: '',
      target: { atLeast: 1, tolerance: 0.1 },
    })
    if (Number.isFinite(cpu))
      figures.push({
        name: `${name}, ${each.contender.name}, CPU compared with the most frugal other library`,
        value: cpuOf(each) / cpu,
        unit: '',
        target: { atMost: 1, tolerance: 0.1 },
      })
  }
  return {
    tables: [
      {
        title: `Drain of ${rounded(events)} events with ${keysText}${isWarm ? ' in a warm process' : ''}, ${inFlight} in flight, median of up to ${ours.length}; CPU and WAL per event`,
        head: [
          '',
          'events/s',
          'least',
          'most',
          'of Inorder',
          'relay µs',
          'server µs',
          'both µs',
          'WAL bytes',
          'order',
          ...(isWarm ? ['warm-up events'] : []),
        ],
        rows: measured.map((each) => {
          const { median: middle, least, most } = spreadOf(ratesOf(each))
          const of = (figure: 'relayCpu' | 'serverCpu' | 'wal'): string =>
            measuredOr(median(each.drains.map((one) => one[figure])))
          return [
            each.contender.name,
            ...[middle, least, most, medianRatio(ratesOf(each), ours)].map(rounded),
            of('relayCpu'),
            of('serverCpu'),
            measuredOr(cpuOf(each)),
            of('wal'),
            [...new Set(each.drains.map(({ verdict }) => describeVerdict(verdict)))].join('; '),
            ...(isWarm ? [rounded(Math.min(...each.drains.map(({ warmUpEvents }) => warmUpEvents)))] : []),
          ]
        }),
      },
    ],
    figures,
    broken: measured
      .filter(isOurs)
      .flatMap(({ contender, drains }) =>
        drains
          .filter(({ verdict: { arrived, expected, outOfOrder } }) => arrived < expected || outOfOrder > 0)
          .map(({ verdict }) => `${name}, ${contender.name}: ${describeVerdict(verdict)}`),
      ),
    charts: [
      {
        title: `Drain, ${keysText}${isWarm ? ', warm process' : ''}`,
        unit: 'events/s',
        bars: measured.map((each) => ({ label: each.contender.name, value: median(ratesOf(each)) })),
      },
    ],
  }
}

function measuredOr(value: number): string {
  return Number.isFinite(value) ? rounded(value) : 'not measured'
}
