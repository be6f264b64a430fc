import { setTimeout as pause } from 'node:timers/promises'
import { openProcess } from '../ask-process.ts'
import type { BenchmarkContext, BenchmarkResult } from '../benchmark.ts'
import { rounded } from '../figure.ts'
import { type BenchmarkServer, startBenchmarkServer } from '../server.ts'
import type { IdleOrders, Received } from './idle-process.ts'

type Subject = IdleOrders['subject']

interface IdleTraffic {
  readonly name: string
  /** The gigabytes in 30 days. */
  readonly gigabytes: number
  readonly answersPerSecond: number
}

const program = new URL('idle-process.ts', import.meta.url)
/** A process that has just started polls more often than an idle process does. */
const settleSeconds = 5
const secondsOfMonth = 30 * 86_400

/** Bytes do not depend on the load of the machine, so all subjects run at the same time. */
export async function measureIdleTraffic(
  subjects: readonly Subject[],
  context: BenchmarkContext,
): Promise<BenchmarkResult> {
  await using server = await startBenchmarkServer()
  // Heartbeats and sweeps are seconds apart, so their average needs more time than a load does.
  const seconds = 3 * context.seconds
  context.say(`idle: counting for ${seconds} s`)
  const results = await Promise.all(subjects.map((subject) => measureSubject(server, subject, seconds)))
  return {
    tables: [
      {
        title: `What one idle process receives from PostgreSQL, counted at its sockets for ${seconds} s`,
        head: ['', 'GB in 30 days', 'answers a second'],
        rows: results.map(({ name, gigabytes, answersPerSecond }) => [
          name,
          ...[gigabytes, answersPerSecond].map(rounded),
        ]),
      },
    ],
    figures: results.flatMap(({ name, gigabytes, answersPerSecond }) => [
      { name: `${name}, received in 30 days`, value: gigabytes, unit: 'GB' },
      { name: `${name}, answers`, value: answersPerSecond, unit: 'a second' },
    ]),
    environment: server.environment,
    // A relay or consumer that has stopped polling would otherwise reach its target.
    broken: results
      .filter(({ name, answersPerSecond }) => name.includes('inorder') && answersPerSecond === 0)
      .map(({ name }) => `${name}: PostgreSQL sent no answer in ${seconds} s`),
  }
}

async function measureSubject(server: BenchmarkServer, subject: Subject, seconds: number): Promise<IdleTraffic> {
  const orders: IdleOrders = { subject, url: await server.postgres.createDatabase() }
  await using child = await openProcess<object, Received>(program, subject, [], orders)
  await pause(Math.min(settleSeconds, seconds) * 1000)
  const before = await child.ask({})
  await pause(seconds * 1000)
  const after = await child.ask({})
  const perSecond = (count: 'bytes' | 'answers'): number =>
    (after[count] - before[count]) / (after.seconds - before.seconds)
  return {
    name: `idle ${subject === 'inorder' ? 'inorder relay' : subject}`,
    gigabytes: (perSecond('bytes') * secondsOfMonth) / 1e9,
    answersPerSecond: perSecond('answers'),
  }
}
