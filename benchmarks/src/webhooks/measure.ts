import { randomBytes } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { monotonicTime } from '@inorder/harness'
import { openProcess } from '../ask-process.ts'
import { atRate } from '../at-rate.ts'
import { openOutbox } from '../server.ts'
import type { Behaviour, CustomersOrder, CustomersReport, Delivery } from './customers-process.ts'
import type { RelayOrder, RelayReport } from './relay-process.ts'

export interface Measured extends Pick<CustomersReport, 'requests' | 'outOfOrder'>, RelayReport {
  /** From commit to arrival in ms, for the customers that are always well. Infinity for an event that never arrived. */
  readonly starting: readonly number[]
  readonly steady: readonly number[]
}

export interface Run {
  readonly customers: number
  readonly seconds: number
  /** What every tenth customer does, by turns. */
  readonly tenth: readonly Behaviour[]
}

export const transactionsPerSecond = 100
const startingSeconds = 10
const graceSeconds = 5
const backlog = { keys: 20, eventsOfAKey: 5 }

const isTenth = (customer: number): boolean => customer % 10 === 0
const nameOf = ({ key, place }: Delivery): string => `${key} ${place}`

export async function measure(url: string, { customers, seconds, tenth }: Run): Promise<Measured> {
  await using writer = await openOutbox(url)
  const { outbox, pool } = writer
  await using receivers = await openProcess<CustomersOrder, CustomersReport>(
    new URL('customers-process.ts', import.meta.url),
    'the customers',
    [],
  )
  await using relay = await openProcess<RelayOrder, RelayReport>(
    new URL('relay-process.ts', import.meta.url),
    'the relay',
    [],
  )
  const behaviours = Array.from({ length: customers }, (_, customer) =>
    isTenth(customer) ? (tenth[(customer / 10) % tenth.length] ?? 'well') : 'well',
  )
  const { ports } = await receivers.ask({ kind: 'listen', behaviours })
  await pool.query('create table customers (id int primary key, url text, secret text)')
  await pool.query(
    `insert into customers select place - 1, 'http://127.0.0.1:' || port || '/hooks', $2 from unnest($1::int[]) with ordinality ports (port, place)`,
    [ports, `whsec_${randomBytes(32).toString('base64')}`],
  )

  const written = new Map<string, number>()
  async function write(customer: number, number: number, count: number): Promise<readonly Delivery[]> {
    const key = `${customer}/${number}`
    const first = written.get(key) ?? 0
    written.set(key, first + count)
    const deliveries = Array.from({ length: count }, (_, index) => ({ key, place: first + index }))
    const headers = { customer: String(customer) }
    const events = deliveries.map((payload) => ({ topic: 'webhooks', key, headers, payload }))
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, events))
    return deliveries
  }
  for (const [customer, behaviour] of behaviours.entries())
    if (behaviour !== 'well')
      await Promise.all(
        Array.from({ length: backlog.keys }, (_, number) => write(customer, number, backlog.eventsOfAKey)),
      )

  const committed = new Map<string, number>()
  const arrived = new Map<string, number>()
  async function collect(): Promise<CustomersReport> {
    const report = await receivers.ask({ kind: 'report' })
    for (const arrival of report.arrivals) arrived.set(nameOf(arrival), arrival.at)
    return report
  }

  await relay.ask({ kind: 'start', url })
  const steadyFrom = monotonicTime() + startingSeconds * 1e6
  {
    await using _load = atRate(transactionsPerSecond, async (n) => {
      const customer = n % customers
      const deliveries = await write(customer, Math.floor(n / customers) % 2, 2)
      if (!isTenth(customer)) for (const delivery of deliveries) committed.set(nameOf(delivery), monotonicTime())
    })
    await pause((startingSeconds + seconds) * 1000)
  }
  const isComplete = (): boolean => [...committed.keys()].every((name) => arrived.has(name))
  let report = await collect()
  for (
    const deadline = monotonicTime() + graceSeconds * 1e6;
    !isComplete() && monotonicTime() < deadline;
    report = await collect()
  )
    await pause(250)

  // An event can arrive before its writer has read the answer to COMMIT.
  const latencies = (from: number, until: number): number[] =>
    [...committed]
      .filter(([, at]) => at >= from && at < until)
      .map(([name, at]) => Math.max(0, (arrived.get(name) ?? Infinity) - at) / 1000)
  const { requests, outOfOrder } = report
  const ofRelay = await relay.ask({ kind: 'report' })
  return {
    starting: latencies(0, steadyFrom),
    steady: latencies(steadyFrom, Infinity),
    requests,
    outOfOrder,
    ...ofRelay,
  }
}
