import { type Benchmark, type BenchmarkContext, type BenchmarkResult, wanted } from './benchmark.ts'
import { measureIdleTraffic } from './everyday/idle-traffic.ts'
import { measureInsert } from './everyday/insert-cost.ts'
import { libraries } from './everyday/libraries.ts'
import { type Load, type LoadResult, measureLoad } from './everyday/steady-load.ts'
import { type Figure, rounded, type Target } from './figure.ts'
import { peerVersions } from './peers.ts'
import { startBenchmarkServer } from './server.ts'

const compared = ['inorder', 'graphile-worker', 'pg-boss', 'hand-written loop'] as const

const columns = [
  ['statements', 'statements', ''],
  ['serverMicros', 'server CPU', 'µs'],
  ['consumerMicros', 'consumer CPU', 'µs'],
  ['walBytes', 'WAL', 'bytes'],
  ['p50', 'p50', 'ms'],
  ['p99', 'p99', 'ms'],
] as const

/** By the name of the figure. Counts depend less on the machine than times do. The statements include the one of the trigger for the order of commits. */
const targets: Readonly<Record<string, Target>> = {
  '10/s inorder, statements': { atMost: 8.5, tolerance: 0.05 },
  '100/s inorder, statements': { atMost: 7.2, tolerance: 0.05 },
  '100/s inorder with 6 relays, statements': { atMost: 7.2, tolerance: 0.05 },
  '10/s inorder, server CPU compared with graphile-worker': { atMost: 0.75, tolerance: 0.2 },
  '100/s inorder, server CPU compared with graphile-worker': { atMost: 0.45, tolerance: 0.2 },
  '10/s inorder, p50 compared with graphile-worker': { atMost: 1.2, tolerance: 0.2 },
  '100/s inorder, p50 compared with graphile-worker': { atMost: 1.2, tolerance: 0.2 },
  '100/s inorder, p99': { atMost: 60, tolerance: 0.5 },
  'idle inorder relay, received in 30 days': { atMost: 2.5, tolerance: 0 },
  'idle inorder consumer, received in 30 days': { atMost: 3, tolerance: 0 },
}

export const everyday: Benchmark = {
  name: 'everyday',
  about:
    'what 10 and 100 events a second cost the server, compared with other libraries, and the costs of an insert and of idling',
  seconds: 10,
  parts: () => ['insert', 'idle', ...loadsOf(0).map(([name]) => name)],
  async run(context) {
    const loads = loadsOf(context.rows ?? 3_000_000).filter(([name]) => wanted(context.only, name))
    const parts: BenchmarkResult[] = []
    if (wanted(context.only, 'insert')) parts.push(await measureInsert(context))
    if (wanted(context.only, 'idle')) parts.push(await measureIdleTraffic(['inorder consumer', ...compared], context))
    if (loads.length > 0) parts.push(await measureLoads(loads, context))
    return {
      tables: parts.flatMap(({ tables }) => tables),
      figures: parts
        .flatMap(({ figures }) => figures)
        .map((figure) => {
          const target = targets[figure.name]
          return target === undefined ? figure : { ...figure, target }
        }),
      environment: Object.fromEntries(parts.flatMap(({ environment }) => Object.entries(environment))),
      broken: parts.flatMap(({ broken }) => broken),
    }
  },
}

type NamedLoad = readonly [name: string, load: Load]

/** The history comes last, so that its writes to the disk slow down no other load. */
function loadsOf(history: number): NamedLoad[] {
  return [
    ...[10, 100].flatMap((perSecond) =>
      compared.map((library): NamedLoad => [`${perSecond}/s ${library}`, { library, perSecond, consumers: 2 }]),
    ),
    ['100/s inorder with 6 relays', { library: 'inorder', perSecond: 100, consumers: 6 }],
    ['10/s inorder without wake-ups', { library: 'inorder without wake-ups', perSecond: 10, consumers: 2 }],
    ...[false, true].map(
      (wereDelayed): NamedLoad => [
        wereDelayed ? '100/s inorder with an old snapshot and delays' : '100/s inorder with an old snapshot',
        {
          library: 'inorder',
          perSecond: 100,
          consumers: 2,
          pinned: { events: Math.min(history, 360_000), wereDelayed },
        },
      ],
    ),
    ['100/s inorder with history', { library: 'inorder', perSecond: 100, consumers: 2, history }],
  ]
}

async function measureLoads(loads: readonly NamedLoad[], context: BenchmarkContext): Promise<BenchmarkResult> {
  await using server = await startBenchmarkServer({ shared_preload_libraries: 'pg_stat_statements' })
  const results = new Map<string, LoadResult>()
  for (const [name, load] of loads) {
    const result = await measureLoad(server, load, context)
    results.set(name, result)
    context.say(`${name}: ${rounded(result.statements)} statements, ${rounded(result.serverMicros)} µs`)
  }
  const history = loads.find(([, load]) => load.history !== undefined)?.[1].history
  return {
    tables: [
      {
        title: `Cost of one event, and its latency, over ${context.seconds} s. Statements include the writer's 4`,
        head: ['', 'events', 'never arrived', ...columns.map(([, title, unit]) => `${title} ${unit}`.trim())],
        rows: [...results].map(([name, result]) => [
          name,
          ...[result.events, result.missing, ...columns.map(([column]) => result[column])].map(rounded),
        ]),
      },
      {
        title: 'Settings',
        head: ['', 'settings'],
        rows: Object.entries(libraries).map(([name, { settings }]) => [name, settings]),
      },
    ],
    figures: figuresOf(results),
    environment: {
      ...server.environment,
      ...(await peerVersions(['pg-boss', 'graphile-worker'])),
      ...(history === undefined ? {} : { history: String(history) }),
    },
    broken: [...results]
      .filter(([name, { missing }]) => name.includes('inorder') && missing > 0)
      .map(([name, { missing }]) => `${name}: ${missing} events never arrived`),
  }
}

function figuresOf(results: ReadonlyMap<string, LoadResult>): Figure[] {
  return [...results].flatMap(([name, result]) => {
    const own = columns.map(([column, title, unit]) => ({ name: `${name}, ${title}`, value: result[column], unit }))
    const peer = name.endsWith('inorder') ? results.get(name.replace('inorder', 'graphile-worker')) : undefined
    if (peer === undefined) return own
    const ratios = { 'server CPU': result.serverMicros / peer.serverMicros, p50: result.p50 / peer.p50 }
    return [
      ...own,
      ...Object.entries(ratios).map(([title, value]) => ({
        name: `${name}, ${title} compared with graphile-worker`,
        value,
        unit: '',
      })),
    ]
  })
}
