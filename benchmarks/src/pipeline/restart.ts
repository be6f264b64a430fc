import { setTimeout as pause } from 'node:timers/promises'
import { type BrokerName, startBroker } from '@inorder/harness-brokers'
import type { BenchmarkServer } from '../server.ts'
import { openContender } from './contender.ts'
import { until } from './turn.ts'

const outageMs = 3000

/** Returns the longest time from a broker's return after an outage to the first published event, in seconds. */
export async function measureRestart(
  server: BenchmarkServer,
  name: BrokerName,
  checkout: string,
  repetitions: number,
): Promise<number> {
  await using broker = await startBroker(name, { destinations: ['orders'] })
  await using producer = await openContender(server, checkout, { broker: broker.address, events: 100 })
  await producer.ask('start relay')
  const count = async (status: string): Promise<number> =>
    (await producer.query(`select from outbox.events where status = '${status}'`)).length
  const seconds: number[] = []
  while (seconds.length < repetitions) {
    await producer.ask('write')
    await until('the backlog', async () => (await count('pending')) === 0, 50)
    const before = await count('published')
    await broker.outage(() => Promise.all([producer.ask('write'), pause(outageMs)]))
    const returnedAt = performance.now()
    await until('an event after the outage', async () => (await count('published')) > before, 20)
    seconds.push((performance.now() - returnedAt) / 1000)
  }
  return Math.max(...seconds)
}
