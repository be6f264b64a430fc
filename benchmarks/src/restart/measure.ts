import { setTimeout as pause } from 'node:timers/promises'
import { monotonicTime, startRedis } from '@inorder/harness'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { openProcess } from '../ask-process.ts'
import type { BenchmarkOptions } from '../benchmark.ts'
import { fill } from '../fill.ts'
import { type BenchmarkServer, openClient, openOutbox } from '../server.ts'
import type { Question, Report } from './restarted-process.ts'

/** Why the keys of a pile wait, and in which kind of process. */
export interface Pile {
  readonly name: string
  readonly role: 'relay' | 'consumer'
  readonly blockedBy: 'dead letter' | 'unknown type'
}

export const piles: readonly Pile[] = [
  { name: 'relay beside dead letters', role: 'relay', blockedBy: 'dead letter' },
  { name: 'consumer beside dead letters', role: 'consumer', blockedBy: 'dead letter' },
  { name: 'consumer beside an unknown type', role: 'consumer', blockedBy: 'unknown type' },
]

/** The longest wait of each kind of healthy event, in seconds. It counts from the commit or from the start, whichever is later. */
export interface Waits {
  readonly live: number
  readonly stop: number
  readonly old: number
}

interface Case extends Pick<BenchmarkOptions, 'seconds' | 'deadlineSeconds'> {
  readonly pile: Pile
  readonly events: number
  readonly checkout: string
}

const eventsOfAKey = 20
/** The traffic has one healthy event and nine events of blocked keys in each transaction. */
const transactionsPerSecond = 20
const stopSeconds = 10

export async function measureWaits(server: BenchmarkServer, given: Case): Promise<Waits> {
  const { pile, events, checkout, seconds, deadlineSeconds } = given
  const keys = Math.ceil(events / eventsOfAKey)
  const url = await server.postgres.createDatabase()
  await using redis = pile.role === 'consumer' ? await startRedis() : undefined
  await using restarted = await openProcess<Question, Report>(
    new URL('restarted-process.ts', import.meta.url),
    pile.name,
    [],
    { checkout, url, redisUrl: redis?.url },
  )
  await fillPile(url, pile, events, keys)
  // A consumer's events come through a producer and Redis. That producer's relay has no pile, and runs in this process.
  await using producer = redis && (await openOutbox(await server.emptyOutbox()))
  if (redis !== undefined)
    await producer?.outbox.relay({ publisher: redisStreamsPublisher({ url: redis.url }) }).start()
  await using writer = await openClient(producer?.url ?? url)
  const committedAt = new Map([['old', 0]])
  async function write(kind: 'live' | 'stop'): Promise<void> {
    const key = `${kind}-${committedAt.size}`
    const blocked = `'blocked-' || (${committedAt.size} * 9 + n) % ${keys}`
    await fill(writer, {
      rows: 10,
      key: `case n when 1 then '${key}' else ${blocked} end`,
      columns: { type: "'paid'" },
    })
    committedAt.set(key, monotonicTime())
  }

  for (let count = 0; count < stopSeconds * transactionsPerSecond; count++) await write('stop')
  const startedAt = monotonicTime()
  const secondsSince = (time: number, now = monotonicTime()): number => (now - Math.max(time, startedAt)) / 1e6
  const arrivedAt = new Map<string, number>()
  const collect = async (question: Question): Promise<void> => {
    for (const [key, at] of (await restarted.ask(question)).arrivals) {
      if (!committedAt.has(key)) throw new Error(`An event of the key ${key} has passed its blocked head.`)
      arrivedAt.set(key, at)
    }
  }
  await collect({ kind: 'start' })
  while (arrivedAt.size < committedAt.size || secondsSince(0) < seconds) {
    if (secondsSince(0) > deadlineSeconds) break
    // The traffic continues for as long as the process may still be reading the pile.
    if (secondsSince(0) < seconds || !arrivedAt.has('old')) await write('live')
    await pause(1000 / transactionsPerSecond)
    await collect({ kind: 'report' })
  }
  await server.drop(url)
  const longest = (kind: keyof Waits): number =>
    Math.max(
      ...[...committedAt]
        .filter(([key]) => key.startsWith(kind))
        .map(([key, at]) => secondsSince(at, arrivedAt.get(key) ?? Infinity)),
    )
  return { live: longest('live'), stop: longest('stop'), old: longest('old') }
}

/** The keys take turns, so the pile begins with their heads. It leaves no vacuum and no checkpoint to run during the measurement. */
async function fillPile(url: string, { role, blockedBy }: Pile, events: number, keys: number): Promise<void> {
  await using client = await openClient(url)
  const ofHeads = (value: string, others: string): string => `case when n <= ${keys} then ${value} else ${others} end`
  await fill(client, {
    table: role === 'relay' ? 'outbox.events' : 'inbox_billing.events',
    rows: events,
    key: `case n when ${Math.ceil(events / 2)} then 'old' else 'blocked-' || n % ${keys} end`,
    columns:
      blockedBy === 'unknown type'
        ? { type: ofHeads("'refunded'", "'paid'") }
        : {
            type: "'paid'",
            status: ofHeads("'held'", "'pending'"),
            attempts: ofHeads('1', '0'),
            failed_at: ofHeads('now()', 'null'),
          },
  })
  await client.query('vacuum analyze')
  await client.query('checkpoint')
}
