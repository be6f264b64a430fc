import { extractReleasedCore, latestRelease as release } from '@inorder/harness'
import { type AskedProcess, openProcess } from '../ask-process.ts'
import type { BenchmarkContext, BenchmarkResult } from '../benchmark.ts'
import { rounded } from '../figure.ts'
import { startBenchmarkServer } from '../server.ts'
import { median, medianRatio } from '../statistics.ts'
import type { InsertAnswer, InsertOrder } from './insert-process.ts'

// An insert must cost no more than in the latest release.
//
// The part `insert` measures PostgreSQL's CPU time for 50 transactions with an event and 50 without, ten times in each repetition. `gross` is a whole
// transaction, and `net` is what the event adds. Neither includes notifying the relays. The result holds for `pg` on a direct connection, where
// Inorder prepares the insert. Behind a pooler or with another library, it costs more.

type Version = AskedProcess<InsertOrder, InsertAnswer>

/** Server CPU of a transaction with an event, and what the event adds, in µs. */
type Turn = Readonly<Record<'gross' | 'net', number>>

const program = new URL('insert-process.ts', import.meta.url)
const transactions = 50
const turnsOfARepetition = 10

/** Has its own server, because pg_stat_statements would add to the cost of each statement. */
export async function measureInsert({ repetitions, say }: BenchmarkContext): Promise<BenchmarkResult> {
  await using server = await startBenchmarkServer()
  await using core = await extractReleasedCore(release)
  const open = async (name: string, nodeOptions: readonly string[]): Promise<Version> =>
    openProcess(program, name, nodeOptions, { url: await server.postgres.createDatabase() })
  await using current = await open('the working tree', [])
  await using released = await open(release, core.nodeOptions)
  const sides = [current, released].map((version) => ({ version, turns: [] as Turn[] }))
  const count = repetitions * turnsOfARepetition
  say(`insert: ${count} turns`)
  for (const { version } of sides) await takeTurn(version)
  for (let turn = 0; turn < count; turn++)
    for (const { version, turns } of turn % 2 === 0 ? sides : sides.toReversed()) turns.push(await takeTurn(version))

  const compared = (['net', 'gross'] as const).map((cost) => {
    const [ours = [], theirs = []] = sides.map(({ turns }) => turns.map((turn) => turn[cost]))
    return { cost, ours: median(ours), theirs: median(theirs), ratio: medianRatio(ours, theirs) }
  })
  return {
    tables: [
      {
        title: `Server CPU of one enqueue in µs, median of ${count} turns. Gross is the whole transaction, net what the event adds`,
        isUnsaved: true,
        head: ['', 'working tree', `release ${release}`, 'ratio'],
        rows: compared.map(({ cost, ours, theirs, ratio }) => [cost, ...[ours, theirs, ratio].map(rounded)]),
      },
    ],
    figures: compared.flatMap(({ cost, ours, ratio }) => [
      { name: `insert, ${cost}`, value: ours, unit: 'µs' },
      {
        name: `insert, ${cost}, compared with the release`,
        value: ratio,
        unit: '',
        ...(cost === 'net' ? { target: { atMost: 1, tolerance: 0.15 } } : {}),
      },
    ]),
    environment: { ...server.environment, release },
    broken: [],
  }
}

async function takeTurn(version: Version): Promise<Turn> {
  const without = await version.ask({ transactions, events: 0 })
  const { micros } = await version.ask({ transactions, events: 1 })
  return { gross: micros, net: micros - without.micros }
}
