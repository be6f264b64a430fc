import { openProcess } from '../ask-process.ts'
import type { BenchmarkServer } from '../server.ts'
import { openClient } from '../server.ts'
import { type Measured, type Order, type Step, tablesSql, type Task, type Turn } from './orders.ts'

const program = new URL('contender-process.ts', import.meta.url)

/** Otherwise a built adapter would import the sources of core. */
export const withoutSources = process.execArgv.filter((option) => !option.startsWith('--conditions'))

/** A process with the built packages of a checkout, and a database of its own with their schema. */
export interface Contender extends AsyncDisposable {
  readonly url: string
  ask(task: Task, turn?: Partial<Turn>): Promise<Measured>
  query<Row extends object>(text: string): Promise<Row[]>
}

export async function openContender(
  server: BenchmarkServer,
  checkout: string,
  given: Partial<Turn>,
): Promise<Contender> {
  const url = given.url ?? (await server.postgres.createDatabase())
  const child = await openProcess<Order, Measured>(program, checkout, ['--expose-gc'], { checkout }, withoutSources)
  const usual = {
    broker: undefined,
    destination: 'orders',
    group: 'effects',
    first: 0,
    events: 0,
    keys: 1000,
  }
  const contender: Contender = {
    url,
    ask: (task, turn) => child.ask({ ...usual, url, postgresPid: server.postgres.pid, ...given, ...turn, task }),
    async query<Row extends object>(text: string) {
      await using client = await openClient(url)
      return (await client.query<Row>(text)).rows
    },
    [Symbol.asyncDispose]: () => child[Symbol.asyncDispose](),
  }
  if (given.url !== undefined) return contender
  await contender.ask('migrate')
  await contender.query(tablesSql)
  return contender
}

/** What is wrong with these steps. Only a broker may get an event again, as after a timeout on a busy machine. */
export function faultsOf(
  who: string,
  steps: readonly Step[],
  events: number,
  repeats: 'may repeat' | 'once',
): string[] {
  const next = new Map<number, number>()
  let [arrived, wrong] = [0, 0]
  for (const { key, step } of steps) {
    const expected = next.get(key) ?? 0
    if (step < expected && repeats === 'may repeat') continue
    arrived += 1
    if (step !== expected) wrong += 1
    next.set(key, step + 1)
  }
  return arrived === events && wrong === 0
    ? []
    : [`${who}: ${arrived} of ${events} events arrived, ${wrong} out of order`]
}
