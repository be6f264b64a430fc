import { debeziumVersions, fetchDebezium, startKafka } from '@inorder/harness'
import { type Benchmark, wanted } from './benchmark.ts'
import { buildPackages, otherCheckout } from './build-packages.ts'
import { type Contender, contendersWith, contendersWithoutRows } from './debezium/contenders.ts'
import { countFaults } from './debezium/faults.ts'
import { openShop, type Shop } from './debezium/shop.ts'
import { measureEightWriters, measureSpeed, titled, type Values } from './debezium/speed.ts'
import { type Figure, rounded } from './figure.ts'
import { describeVerdict, type Verdict } from './peers/judge.ts'
import { spreadOf } from './statistics.ts'
import type { Table } from './table.ts'

/** The turns of each contender, by its name. */
type Turns = Map<string, Values[]>

const newTurns = (): Turns => new Map()
const keys = 1000

export const debezium: Benchmark = {
  name: 'debezium',
  about: "latency, rate and cost from a commit to a reader of Kafka, compared with Debezium's outbox event router",
  seconds: 15,
  repetitions: 2,
  parts: () => [
    ...contendersWith(undefined).flatMap(({ name }) => [`speed ${name}`, `faults ${name}`, name]),
    ...contendersWithoutRows.map(({ name }) => `no rows ${name}`),
  ],
  async run(context) {
    const { rows: backlog = 200_000, seconds, repetitions, only, say } = context
    const contenders = contendersWith(otherCheckout(context))
    const playing = (part: string, among: readonly Contender[] = contenders): Contender[] =>
      among.filter(({ name }) => wanted(only, name) || wanted(only, `${part} ${name}`))
    const withoutRows = playing('no rows', contendersWithoutRows)
    buildPackages(context)
    if ([...playing('speed'), ...withoutRows, ...playing('faults')].some(({ tool }) => tool === 'debezium'))
      await fetchDebezium()
    await using kafka = await startKafka()
    const [speeds, noRows, faults] = [newTurns(), newTurns(), newTurns()]
    const [environment, broken]: [Record<string, string>, string[]] = [{ ...debeziumVersions }, []]

    async function play(contender: Contender, turns: Turns, turn: (shop: Shop) => Promise<Values>): Promise<void> {
      await using open = new AsyncDisposableStack()
      const shop = await openShop(open, contender, kafka.broker, keys)
      Object.assign(environment, shop.server.environment, { wal_level: 'logical for Debezium and replica for Inorder' })
      turns.set(contender.name, [...(turns.get(contender.name) ?? []), await turn(shop)])
    }

    function require({ name }: Contender, verdict: Verdict): void {
      if (verdict.lost + verdict.outOfOrder > 0) broken.push(`${name}: ${describeVerdict(verdict)}`)
    }

    const timed = [...playing('speed'), ...withoutRows]
    for (let round = 1; round <= repetitions; round++)
      for (const contender of round % 2 === 1 ? timed : timed.toReversed()) {
        const { name, keepsRows } = contender
        say(`round ${round} of ${repetitions}: ${name}${keepsRows ? '' : ', which keeps no rows'}`)
        await play(contender, keepsRows ? speeds : noRows, async (shop) => {
          const measured = await (keepsRows ? measureSpeed : measureEightWriters)(shop, backlog, seconds)
          const verdict = shop.judge()
          require(contender, verdict)
          const values = { ...measured, 'Events that were lost or out of order': verdict.lost + verdict.outOfOrder }
          return keepsRows ? values : titled('No row is kept', values)
        })
      }
    for (const contender of playing('faults')) {
      say(`faults: ${contender.name}`)
      await play(contender, faults, async (shop) => {
        const { values, verdict } = await countFaults(shop, seconds)
        // Debezium stops at the oversize event and keeps the later events in its slot, so only Inorder must deliver them.
        require(contender, contender.tool === 'inorder' ? shop.judge() : verdict)
        return values
      })
    }
    return {
      tables: [
        tableOf(
          `Speed and costs, with a backlog of ${rounded(backlog)} events. A cell has the lowest and the highest value of ${repetitions} turns`,
          speeds,
        ),
        tableOf('Eight writers, if a published event leaves no row in its table', noRows),
        tableOf('Faults, at 100 events a second', faults),
      ].filter(({ rows }) => rows.length > 0),
      figures: [speeds, noRows, faults].flatMap(figuresOf),
      environment,
      broken,
    }
  },
}

function titlesOf(turns: Turns): string[] {
  return Object.keys([...turns.values()][0]?.[0] ?? {})
}

function tableOf(title: string, turns: Turns): Table {
  function cell(values: readonly Values[string][]): string {
    if (!values.every((value) => typeof value === 'number')) return [...new Set(values)].join()
    const { least, most } = spreadOf(values)
    return [...new Set([rounded(least), rounded(most)])].join(' to ')
  }
  return {
    title,
    head: ['', ...turns.keys()],
    rows: titlesOf(turns).map((row) => [
      row,
      ...[...turns.values()].map((own) => cell(own.map((turn) => turn[row] ?? ''))),
    ]),
  }
}

function figuresOf(turns: Turns): Figure[] {
  return [...turns].flatMap(([name, own]) =>
    titlesOf(turns).flatMap((title) => {
      const values = own.map((turn) => turn[title]).filter((value) => typeof value === 'number')
      return values.length === 0 ? [] : [{ name: `${name}, ${title}`, value: spreadOf(values).median, unit: '' }]
    }),
  )
}
