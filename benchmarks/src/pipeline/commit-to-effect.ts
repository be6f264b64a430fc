import { type BrokerAddress, startBroker } from '@inorder/harness-brokers'
import type { BenchmarkContext, BenchmarkResult } from '../benchmark.ts'
import { startBenchmarkServer } from '../server.ts'
import { percentile } from '../statistics.ts'
import { faultsOf, openContender } from './contender.ts'
import type { Step } from './orders.ts'
import type { Size } from './sizes.ts'
import { until } from './turn.ts'

/** Latencies are in ms. */
export interface WholePath {
  readonly p50: number
  readonly p99: number
  /** Effects a second while the writers run as fast as they can. */
  readonly rate: number
  readonly environment: BenchmarkResult['environment']
}

export const steadyPerSecond = 100

const eventsOfBurst: Readonly<Record<Size, number>> = { '200 B': 8000, '5 KB': 2000, '20 KB': 1000 }

/** The commit times of each order and its effect, in ms. */
const timesSql = (
  first: number,
): string => `select 1000 * date_part('epoch', pg_xact_commit_timestamp(orders.xmin)) ordered,
  1000 * date_part('epoch', pg_xact_commit_timestamp(effects.xmin)) applied
from orders join effects using (key, step) where orders.id > ${first}`

/** One process writes and relays, and another consumes. They share a database, whose commit times are the clock. */
export async function measureWholePath(
  kind: BrokerAddress['kind'],
  size: Size,
  checkout: string,
  { seconds, rows: burstEvents = eventsOfBurst[size] }: BenchmarkContext,
  broken: string[],
): Promise<WholePath> {
  await using server = await startBenchmarkServer({ track_commit_timestamp: 'on' })
  await using broker = await startBroker(kind, { destinations: ['orders'], durable: false })
  await using producer = await openContender(server, checkout, { broker: broker.address, size })
  await using consumer = await openContender(server, checkout, { broker: broker.address, url: producer.url })
  await Promise.all([producer.ask('start relay'), consumer.ask('start consumer')])
  let written = 0

  async function send(events: number, perSecond = Infinity): Promise<{ ordered: number; applied: number }[]> {
    const first = written
    written += events
    await producer.ask('write', { first, events, perSecond })
    const hasAll = async (): Promise<boolean> =>
      (await producer.query(`select from effects having count(*) >= ${written}`)).length > 0
    await until('the effects', hasAll, 250)
    return producer.query(timesSql(first))
  }

  const warmUpEvents = Math.ceil(burstEvents / 2)
  await send(warmUpEvents)
  const steady = await send(steadyPerSecond * Math.ceil(seconds / 3), steadyPerSecond)
  const burst = await send(burstEvents)
  broken.push(
    ...faultsOf(
      `${kind}, ${size}`,
      await producer.query<Step>('select key, step from effects order by id'),
      written,
      'once',
    ),
  )
  const latencies = steady.map(({ ordered, applied }) => applied - ordered)
  const ms = Math.max(...burst.map(({ applied }) => applied)) - Math.min(...burst.map(({ ordered }) => ordered))
  return {
    p50: percentile(latencies, 0.5),
    p99: percentile(latencies, 0.99),
    rate: (burstEvents * 1000) / ms,
    environment: server.environment,
  }
}
