import { type Figure, rounded, shareTarget, type Target } from '../figure.ts'
import { mean, meanRatio, percentile } from '../statistics.ts'
import type { Table } from '../table.ts'
import { type Role, roles } from './orders.ts'
import { leastShares, mostLatencies, perSecond, type Variant } from './plan.ts'
import { labelOf, type Series } from './rounds.ts'
import type { Cost } from './side.ts'

export interface Section {
  readonly table: Table
  readonly figures: readonly Figure[]
}

export interface Row {
  readonly name: string
  /** The values by the headings of their columns. */
  readonly values: Readonly<Record<string, number>>
  readonly targets?: Readonly<Record<string, Target>> | undefined
}

/** Every cell of the table is also a figure, which is named after its row and its column. */
export function sectionOf(title: string, rows: readonly Row[]): Section {
  const head = ['', ...Object.keys(rows[0]?.values ?? {})]
  return {
    table: { title, head, rows: rows.map(({ name, values }) => [name, ...Object.values(values).map(rounded)]) },
    figures: rows.flatMap(({ name, values, targets }) =>
      Object.entries(values).map(([column, value]) => {
        const target = targets?.[column]
        return { name: `${name}, ${column}`, value, unit: '', ...(target && { target }) }
      }),
    ),
  }
}

/** Compares the rates of a variant with the rates of its baseline in the same rounds. */
export function rateRow(name: string, rates: readonly number[], baseline: readonly number[], atLeast?: number): Row {
  const { ratio, error } = meanRatio(rates, baseline)
  const targets = atLeast === undefined ? undefined : { share: shareTarget(atLeast, error) }
  return { name, values: { 'events/s': mean(rates), share: ratio, '±': error }, targets }
}

export function sectionsOf(all: readonly Series[]): Section[] {
  const rival = (series: Series, variant: Variant): Series =>
    all.find((each) => nameOf(each) === nameOf({ ...series, name: variant })) ?? series
  const steady = all.filter(({ load }) => load in perSecond)
  return [
    sectionOf(
      'Highest rate, and its share of the hand-written rate. A burst runs from commit to effect, and the other loads run only the consumer',
      all
        .filter(({ load }) => !(load in perSecond))
        .map((each) =>
          rateRow(nameOf(each), ratesOf(each), ratesOf(rival(each, 'by hand')), leastShares[nameOf(each)]),
        ),
    ),
    sectionOf(
      `Latency from commit to effect at ${perSecond.light} (light) and ${perSecond.steady} (steady) events a second`,
      steady.map((each) => latencyRow(each, rival(each, 'by hand'))),
    ),
    sectionOf(
      'Disk space for one event: the growth of the tables and their indexes in a burst, after a vacuum',
      // Only a burst of small payloads finds as much free space as it leaves behind, because the warm-up has small payloads.
      all.filter(({ load, size }) => load === 'burst' && size === undefined).map(diskRow),
    ),
    ...roles.map((role) =>
      sectionOf(
        `What one event costs the ${role}, including its business row, and the most connections in use`,
        all.filter(({ turns }) => turns[0]?.[role] !== undefined).map((each) => costRow(each, role)),
      ),
    ),
  ]
}

function latencyRow(series: Series, byHand: Series): Row {
  const [p50, p99] = [latencyOf(series, 0.5), latencyOf(series, 0.99)]
  const [compared, atMost] = ['p50 compared with by hand', mostLatencies[nameOf(series)]]
  return {
    name: nameOf(series),
    values: { 'p50 ms': p50, 'p99 ms': p99, [compared]: p50 / latencyOf(byHand, 0.5) },
    targets: atMost === undefined ? undefined : { [compared]: { atMost, tolerance: 0.2 } },
  }
}

function diskRow(series: Series): Row {
  const values = roles.map((role): [string, number] => [`bytes of the ${role}`, perEvent(series, role, 'diskBytes')])
  return { name: nameOf(series), values: Object.fromEntries(values) }
}

function costRow(series: Series, role: Role): Row {
  return {
    name: `${nameOf(series)}, ${role}`,
    values: {
      'round trips': perEvent(series, role, 'roundTrips'),
      statements: perEvent(series, role, 'statements'),
      'Node CPU ms': perEvent(series, role, 'cpuMs'),
      'server CPU ms': perEvent(series, role, 'serverCpuMs'),
      'WAL bytes': perEvent(series, role, 'walBytes'),
      connections: Math.max(...series.turns.map((turn) => turn[role]?.connections ?? 0)),
    },
  }
}

function nameOf({ setup, load, size, name }: Series): string {
  return `${labelOf(setup, load, size)}, ${name}`
}

function ratesOf({ turns }: Series): number[] {
  return turns.map(({ rate }) => rate)
}

function latencyOf({ turns }: Series, share: number): number {
  const latencies = turns.flatMap((turn) => turn.latencies)
  return percentile(latencies, share)
}

function perEvent({ turns }: Series, role: Role, cost: keyof Cost): number {
  return mean(turns.map((turn) => (turn[role]?.[cost] ?? 0) / turn.events))
}
