import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { setTimeout as pause } from 'node:timers/promises'
import { startGuarded, until, withKafkaClient } from '@inorder/harness'
import type { Delivery } from '../peers/sink.ts'
import { nowMs } from './orders.ts'

/** What a plain reader of a topic has received. */
export interface Arrivals extends AsyncDisposable {
  /** Every record, including duplicates. */
  readonly deliveries: readonly Delivery[]
  /** The time of each event's first arrival, in the order of the arrivals. */
  readonly times: readonly number[]
  timeOf(key: string, step: number): number | undefined
  /** Resolves when this many different events have arrived, or when no new event has arrived for `patienceMs`. */
  untilCount(count: number, patienceMs?: number): Promise<void>
}

const source = fileURLToPath(new URL('reader.java', import.meta.url))
/** This covers the start of a JVM, and the lease of a relay that was killed. */
const usualPatienceMs = 120_000

export async function readArrivals(broker: string, topic: string): Promise<Arrivals> {
  const reader = startGuarded([...(await withKafkaClient(source)), broker, topic])
  const [deliveries, times, firstAt]: [Delivery[], number[], Map<string, number>] = [[], [], new Map<string, number>()]
  let isReady = false
  createInterface({ input: reader.process.stdout as NodeJS.ReadableStream }).on('line', (line) => {
    // The client's logger writes to the same output.
    if (!/^\d+( |$)/.test(line)) return
    isReady = true
    const words = line.split(' ')
    const at = Number(words[0]) / 1000
    for (let index = 1; index < words.length; index += 2) {
      const [key = '', step] = [words[index], Number(words[index + 1])]
      deliveries.push([key, step, at])
      if (firstAt.has(`${key} ${step}`)) continue
      firstAt.set(`${key} ${step}`, at)
      times.push(at)
    }
  })
  const ended = (): Error | undefined =>
    (reader.process.exitCode ?? reader.process.signalCode) === null
      ? undefined
      : new Error(`The reader of Kafka has ended:\n${reader.printed().slice(-2000)}`)
  await until(
    () => {
      if (!isReady) throw new Error(`The reader of Kafka has not started:\n${reader.printed()}`)
    },
    { timeoutMs: usualPatienceMs, giveUp: ended },
  )
  return {
    deliveries,
    times,
    timeOf: (key, step) => firstAt.get(`${key} ${step}`),
    async untilCount(count, patienceMs = usualPatienceMs) {
      const began = nowMs()
      while (times.length < count && nowMs() < Math.max(began, times.at(-1) ?? 0) + patienceMs) {
        const error = ended()
        if (error !== undefined) throw error
        await pause(20)
      }
    },
    async [Symbol.asyncDispose]() {
      reader.process.kill('SIGKILL')
      await reader.end
    },
  }
}
