import { startRedis } from '@inorder/harness'
import { openProcess } from '../ask-process.ts'
import { type BenchmarkContext, type BenchmarkResult, wanted } from '../benchmark.ts'
import { type Row, sectionOf } from '../production/report.ts'
import { startBenchmarkServer } from '../server.ts'
import { faultsOf, withoutSources } from './contender.ts'
import type { ImportOrder, ImportReport } from './import-process.ts'
import { entriesOf, quietServer } from './shares.ts'

// An import sends one tiny event for each of thousands of keys (`--rows`), all at once. When 35% of them have arrived, a live event of another key
// follows in the same topic. The column `left` counts the imported events that had not arrived at that moment, and `passed` counts those that arrived
// while the live event waited. Each part runs once, and takes about a minute.
//
// - `import relay`: a relay publishes 20,000 events to a stand-in for a slow broker, which takes 300 events a second in the order of the calls.
// - `import consumer`: a consumer reads 10,000 events from Redis, and its handler waits 20 ms.
// - The stand-in needs over 8 seconds for the events in flight, so `publishTimeoutMs` is raised. All other options have their defaults, and
//   PostgreSQL has the settings of the stages in `shares.ts`.
// - The consumer starts before its first event, so its warning about an empty stream is expected.
// - After the live event has arrived, every tenth key gets a second event to check the order, and the rest runs at full speed. An event counts as
//   lost if it is still missing two minutes later.

const program = new URL('import-process.ts', import.meta.url)

/** The relay's target is higher, because no event can overtake the 2,500 events that are already in flight to its destination. */
export const imports = [
  { part: 'import relay', events: 20_000, atMost: 4000 },
  { part: 'import consumer', events: 10_000, atMost: 1000 },
] as const

export async function measureImports(context: BenchmarkContext): Promise<Omit<BenchmarkResult, 'environment'>> {
  const [rows, broken]: [Row[], string[]] = [[], []]
  for (const { part, events, atMost } of imports.filter((each) => wanted(context.only, each.part))) {
    await using server = await startBenchmarkServer(quietServer)
    const versions = entriesOf(part, context).filter(({ isByHand }) => !isByHand)
    for (const [index, { name, checkout }] of versions.entries()) {
      context.say(name)
      await using redis = part === 'import consumer' ? await startRedis() : undefined
      await using child = await openProcess<ImportOrder, ImportReport>(program, name, [], { checkout }, withoutSources)
      const order = {
        url: await server.postgres.createDatabase(),
        redisPort: redis?.port,
        events: context.rows ?? events,
      }
      const { left, passed, sent, arrivals } = await child.ask(order)
      broken.push(...faultsOf(name, arrivals, sent, 'may repeat'))
      const targets = index === 0 ? { passed: { atMost, tolerance: 0 } } : undefined
      rows.push({ name, values: { left, passed }, targets })
    }
  }
  const title = 'Imported events that were left when a live event was sent, and how many of them passed while it waited'
  const { table, figures } = sectionOf(title, rows)
  return { tables: [table], figures, broken }
}
