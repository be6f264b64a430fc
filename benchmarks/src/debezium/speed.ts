import { readFile } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import { allThreadsCpuSeconds, openServerCost, type ServerCost } from '../peers/server-cost.ts'
import { settleDown } from '../peers/phase.ts'
import { percentile } from '../statistics.ts'
import type { RelayProcess } from './contenders.ts'
import { keyOf, nowMs, type Written } from './orders.ts'
import type { Shop } from './shop.ts'

/** The values of one turn, by the title of their row. */
export type Values = Record<string, number | string>

/** A relay of Inorder stores its last outcomes up to a second after they were published, and that work belongs to the load. */
const tailMs = 1100

/** Plays one turn. The backlog comes first, because it also warms up the relay for the live loads. */
export async function measureSpeed(shop: Shop, backlog: number, seconds: number): Promise<Values> {
  const { relay, values } = await measureStart(shop, backlog, seconds)
  return {
    ...values,
    ...titled('Eight writers', await measureLoad(shop, relay, { seconds })),
    ...titled('200 a second', await measureLoad(shop, relay, { seconds, perSecond: 200 })),
    // The 99th percentile of a slow load needs more time for enough events.
    ...titled('10 a second', await measureLoad(shop, relay, { seconds: 2 * seconds, perSecond: 10 })),
    ...titled('Idle', await measureIdle(shop, relay, seconds / 3)),
  }
}

/** Plays a turn only as far as the eight writers. The backlog stays, so that the relay is as warm as in a whole turn. */
export async function measureEightWriters(shop: Shop, backlog: number, seconds: number): Promise<Values> {
  const { relay } = await measureStart(shop, backlog, seconds)
  return measureLoad(shop, relay, { seconds })
}

/** Starts the relay on a backlog, and then warms up the writers. */
async function measureStart(
  shop: Shop,
  backlog: number,
  seconds: number,
): Promise<{ readonly relay: RelayProcess; readonly values: Values }> {
  await shop.fill(backlog)
  await settleDown(shop.sql)
  const began = nowMs()
  const relay = await shop.startRelay()
  await shop.arrivals.untilCount(1)
  const [firstAt] = shop.arrivals.times
  if (firstAt === undefined) throw new Error(`No event has reached Kafka. The relay's log says:\n${relay.log()}`)
  const drained = await measureDrain(shop, relay)
  // New rows would fill the gaps that the backlog has left, and each of those old pages would go into the WAL as a whole.
  await shop.emptyTables()
  await settleDown(shop.sql)
  await shop.write({ seconds: seconds / 3 })
  await shop.arrivals.untilCount(shop.events)
  return { relay, values: { 'Seconds until the first event': (firstAt - began) / 1000, ...titled('Backlog', drained) } }
}

/** The first tenth of the backlog is the warm-up of the new process. */
async function measureDrain(shop: Shop, relay: RelayProcess): Promise<Values> {
  const { arrivals, events } = shop
  const warmUp = Math.ceil(events / 10)
  await arrivals.untilCount(warmUp)
  const [readCost, arrived] = [await openCost(shop, relay), arrivals.times.length]
  await arrivals.untilCount(events)
  await pause(tailMs)
  const { relaySeconds, cpuSeconds } = await readCost()
  const ms = (arrivals.times.at(-1) ?? Number.NaN) - (arrivals.times[warmUp - 1] ?? Number.NaN)
  // A small backlog arrives in so few batches that most of it is there before the measurement begins.
  const measured = (value: number): number | string => (arrived > events / 2 ? 'too few --rows' : value)
  return {
    'events a second': measured((1000 * (events - warmUp)) / ms),
    "relay's CPU µs for an event": measured((1e6 * relaySeconds) / (events - arrived)),
    "PostgreSQL's CPU µs for an event": measured((1e6 * cpuSeconds) / (events - arrived)),
    "relay's most memory in MB": await megabytesOf(relay, 'VmHWM'),
  }
}

async function measureLoad(shop: Shop, relay: RelayProcess, load: Parameters<Shop['write']>[0]): Promise<Values> {
  await shop.sql.query('vacuum analyze')
  const readCost = await openCost(shop, relay)
  const written = await shop.write(load)
  await shop.arrivals.untilCount(shop.events)
  await pause(tailMs)
  const { relaySeconds, cpuSeconds, walBytes } = await readCost()
  const events = written.commits.length
  const latencies = latenciesOf(shop, written)
  const commitTimes = written.commits.map(({ commitMs }) => commitMs)
  return {
    ...(load.perSecond === undefined
      ? { 'transactions a second': events / written.seconds, 'WAL bytes for an order and its event': walBytes / events }
      : {}),
    'median latency in ms': percentile(latencies, 0.5),
    '99th percentile in ms': percentile(latencies, 0.99),
    '99th percentile of the commit alone in ms': percentile(commitTimes, 0.99),
    "writers' CPU µs for an event": (1e6 * written.cpuSeconds) / events,
    "relay's CPU µs for an event": (1e6 * relaySeconds) / events,
    "PostgreSQL's CPU µs for an event": (1e6 * cpuSeconds) / events,
  }
}

async function measureIdle(shop: Shop, relay: RelayProcess, seconds: number): Promise<Values> {
  const readCost = await openCost(shop, relay)
  await pause(seconds * 1000)
  const { relaySeconds, cpuSeconds } = await readCost()
  return {
    'relay, in percent of a core': (100 * relaySeconds) / seconds,
    'PostgreSQL, in percent of a core': (100 * cpuSeconds) / seconds,
    "relay's memory in MB": await megabytesOf(relay, 'VmRSS'),
  }
}

/** An event that never arrived has an infinite latency. */
export function latenciesOf({ arrivals }: Shop, { commits }: Written): number[] {
  return commits.map(({ key, step, at }) => (arrivals.timeOf(keyOf(key), step) ?? Infinity) - at)
}

export function titled(title: string, values: Values): Values {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [`${title}: ${name}`, value]))
}

/** Starts to measure. The returned function reads the costs since then. */
async function openCost(
  { server, sql }: Shop,
  { pid }: RelayProcess,
): Promise<() => Promise<ServerCost & { readonly relaySeconds: number }>> {
  const [readServerCost, before] = [await openServerCost(server.postgres.pid, sql), await allThreadsCpuSeconds(pid)]
  return async () => ({ relaySeconds: (await allThreadsCpuSeconds(pid)) - before, ...(await readServerCost()) })
}

/** Reads the resident memory now, or its highest value so far. NaN except on Linux. */
async function megabytesOf({ pid }: RelayProcess, field: 'VmRSS' | 'VmHWM'): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => '')
  return Number(new RegExp(`${field}:\\s+(\\d+)`).exec(status)?.[1]) / 1024
}
