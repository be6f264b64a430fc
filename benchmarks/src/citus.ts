import { citusAvailable, startCitus } from '@inorder/harness'
import type { Benchmark } from './benchmark.ts'
import { openVariant, type Rates, type Variant } from './citus/variant.ts'
import { rounded } from './figure.ts'
import { openClient, readEnvironment } from './server.ts'
import { meanRatio, median } from './statistics.ts'

const loads = { '100 keys': 100, 'one key': 1 }

export const citus: Benchmark = {
  name: 'citus',
  about: 'what atomic commits on Citus cost writers and handlers',
  async run({ rows: events = 200, repetitions, say }) {
    if (!citusAvailable()) process.exit(2)
    await using cluster = await startCitus({ durable: true })
    await using withStep = await openVariant(cluster.coordinator, 'with_step')
    await using withoutStep = await openVariant(cluster.coordinator, 'without_step')

    const results = []
    for (const [load, keys] of Object.entries(loads)) {
      say(load)
      const turns: { variant: Variant; rates: Rates }[] = []
      // Round 0 is the warm-up.
      for (let round = 0; round <= 2 * repetitions; round++) {
        for (const variant of round % 2 === 0 ? [withStep, withoutStep] : [withoutStep, withStep]) {
          const rates = await variant.turn(events, keys)
          if (round > 0) turns.push({ variant, rates })
        }
      }
      for (const side of ['writers', 'handlers'] as const) {
        const ratesOf = (wanted: Variant): number[] =>
          turns.filter(({ variant }) => variant === wanted).map(({ rates }) => rates[side])
        const [safe, unsafe] = [ratesOf(withStep), ratesOf(withoutStep)]
        results.push({ name: `${side}, ${load}`, medians: [unsafe, safe].map(median), ...meanRatio(safe, unsafe) })
      }
    }

    await using client = await openClient(cluster.coordinator.url())
    const { rows: versions } = await client.query<{ citus: string }>(`select current_setting('citus.version') citus`)
    return {
      tables: [
        {
          title: 'Transactions a second on Citus, without and with the migration step',
          head: ['', 'without', 'with', 'share', '±'],
          rows: results.map(({ name, medians, ratio, error }) => [
            name,
            ...medians.map(rounded),
            ratio.toFixed(2),
            error.toFixed(2),
          ]),
        },
      ],
      figures: results.map(({ name, ratio }) => ({ name: `${name}, share`, value: ratio, unit: '' })),
      environment: { ...(await readEnvironment(client)), ...versions[0] },
      broken: [],
    }
  },
}
