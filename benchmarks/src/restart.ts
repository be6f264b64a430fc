import { type Benchmark, wanted } from './benchmark.ts'
import { buildPackages, otherCheckout, repository } from './build-packages.ts'
import { type Figure, rounded } from './figure.ts'
import { measureWaits, piles, type Waits } from './restart/measure.ts'
import { startBenchmarkServer } from './server.ts'

// This benchmark starts one relay or one consumer with default options beside a pile of 1,000,000 events in 50,000 blocked keys, and again beside a
// tenth of that pile. `--rows` sets the size of the pile, `--only` takes `relay` or `consumer`, and `--also` adds another checkout.
//
// - Before the start, the service writes the traffic of a stop of 10 seconds: 200 events of healthy keys among 1,800 events of blocked keys. The same
//   traffic continues after the start, for at least `--seconds`.
// - A consumer gets that traffic through a relay and Redis, so its new events also wait for the messages from during its stop.
// - One further healthy event lies in the middle of the pile.
// - A wait ends with the publish call or the handler. It begins with the commit, or with the call of `start` if that is later. The table has the
//   longest wait of all events in all repetitions.
// - The targets are 1 second for an event that is written after the start, and 5 seconds for an event from during the stop.
// - A consumer's new event waits while the consumer opens its connections, and works through the 2,000 messages from during its stop. That work needs
//   both cores, so the wait follows the speed of the machine.

const fullSize = 1_000_000

export const restart: Benchmark = {
  name: 'restart',
  about: 'how long healthy events wait when a relay or a consumer starts beside many blocked keys',
  seconds: 10,
  parts: () => piles.map(({ name }) => name),
  async run(context) {
    const { rows = fullSize, only, repetitions, say } = context
    const other = otherCheckout(context)
    buildPackages(context)
    await using server = await startBenchmarkServer()
    const cases = piles
      .filter(({ name }) => wanted(only, name))
      .flatMap((pile) => [rows, Math.ceil(rows / 10)].map((events) => ({ pile, events })))
      .flatMap((each) =>
        [repository, ...(other === undefined ? [] : [other])].map((checkout) => ({ ...each, checkout })),
      )
    const results: (Waits & { readonly name: string; readonly isOurs: boolean })[] = []
    for (const { pile, events, checkout } of cases) {
      const isOurs = checkout === repository
      const name = `${pile.name}, ${rounded(events)} events${isOurs ? '' : ', the other checkout'}`
      const runs: Waits[] = []
      while (runs.length < repetitions) {
        runs.push(await measureWaits(server, { ...context, pile, events, checkout }))
        say(`${name}: ${JSON.stringify(runs.at(-1))}`)
      }
      const longest = (of: keyof Waits): number => Math.max(...runs.map((run) => run[of]))
      results.push({ name, isOurs, live: longest('live'), stop: longest('stop'), old: longest('old') })
    }
    const ours = results.filter(({ isOurs }) => isOurs)
    const tableOf = (title: string, shown: typeof results) => ({
      title,
      head: ['', 'written after the start', 'written during the stop', 'in the middle of the pile'],
      rows: shown.map(({ name, live, stop, old }) => [name, ...[live, stop, old].map(rounded)]),
    })
    return {
      tables: [
        tableOf(`The longest wait of a healthy event in ${repetitions} starts, in seconds`, ours),
        ...(other === undefined
          ? []
          : [{ ...tableOf('Beside the other checkout', results), isUnsaved: true as const }]),
      ],
      figures: ours.flatMap(({ name, live, stop, old }): Figure[] => [
        { name: `${name}, written after the start`, value: live, unit: 's', target: { atMost: 1, tolerance: 0 } },
        { name: `${name}, written during the stop`, value: stop, unit: 's', target: { atMost: 5, tolerance: 0 } },
        { name: `${name}, in the middle of the pile`, value: old, unit: 's' },
      ]),
      environment: server.environment,
      broken: ours
        .filter(({ live, stop, old }) => Math.max(live, stop, old) === Infinity)
        .map(({ name }) => `${name}: a healthy event was still waiting after ${context.deadlineSeconds} s`),
    }
  },
}
