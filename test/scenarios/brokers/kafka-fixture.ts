import { createOutbox, type EventInput, type Failure, fromPg, type RelaySignal } from '@inorder/core'
import { createKafkaTopics, type KafkaServer } from '@inorder/harness'
import type { KafkaPublisherOptions } from '@inorder/relay-kafka'
import kafkajs, { type Admin } from 'kafkajs'
import pg from 'pg'
import { expect } from 'vitest'
import { freshOutbox } from '../../../packages/core/test/support/fresh-outbox.ts'
import { kafkaPublisher, kafkaReader } from '../../../packages/relay-kafka/test/clients.ts'
import { readAll } from './read-all.ts'

/** An outbox with a relay to a cluster, and its written events. */
export interface KafkaFixture extends AsyncDisposable {
  readonly admin: Admin
  readonly pool: pg.Pool
  readonly publisher: ReturnType<typeof kafkaPublisher>
  /** The relay's signals so far, each with its time. */
  readonly signals: readonly { readonly at: number; readonly signal: RelaySignal }[]
  /** Answers of the publisher other than acknowledgements. */
  readonly failures: () => Failure[]
  readonly createTopic: (topic: string, partitions: number, settings?: Record<string, string>) => Promise<void>
  readonly write: (events: readonly EventInput[]) => Promise<void>
  /** Keeps writing an event of each key until the returned function is called. */
  readonly keepWriting: (topic: string, keys: readonly string[]) => () => Promise<void>
  readonly published: (atLeast: number) => Promise<void>
  readonly allPublished: () => Promise<void>
  readonly count: (condition: string) => Promise<number>
  /**
   * Every event has arrived and each key is in the order of its writes, apart from duplicates; returns their number.
   */
  readonly expectInOrder: (...topics: string[]) => Promise<{ readonly duplicates: number }>
  readonly leaderOf: (topic: string, partition: number) => Promise<number | undefined>
}

export async function openKafkaFixture(
  nodes: readonly KafkaServer[],
  options: Omit<KafkaPublisherOptions, 'config'> = {},
  publishTimeoutMs = 30_000,
): Promise<KafkaFixture> {
  const config = { brokers: nodes.map(({ broker }) => broker) }
  const quiet = { ...config, logLevel: kafkajs.logLevel.NOTHING, requestTimeout: 3000 }
  const admin = new kafkajs.Kafka({ ...quiet, retry: { retries: 20, maxRetryTime: 500 } }).admin()
  await admin.connect()
  // A node that was frozen or killed before has to come back first.
  const known = async (): Promise<number> => (await admin.describeCluster()).brokers.length
  await expect.poll(known, { timeout: 60_000 }).toBe(nodes.length)
  const pool = new pg.Pool({ connectionString: await freshOutbox(), max: 12 })
  const outbox = createOutbox({ client: fromPg(pool) })
  const publisher = kafkaPublisher({ config, ...options })
  const signals: { at: number; signal: RelaySignal }[] = []
  const onSignal = (signal: RelaySignal): void => void signals.push({ at: performance.now(), signal })
  const relay = outbox.relay({ publisher, publishTimeoutMs, onSignal })
  await relay.start()
  const written: { readonly key: string | null | undefined; readonly eventId: string }[] = []

  let over = false
  let stopWriting = (): Promise<void> => Promise.resolve()

  async function write(events: readonly EventInput[]): Promise<void> {
    const enqueued = await outbox.transaction(pool, (tx) => outbox.enqueue(tx, [...events]))
    for (const [index, { eventId }] of enqueued.entries()) written.push({ key: events[index]?.key, eventId })
  }

  async function count(condition: string): Promise<number> {
    const { rows } = await pool.query<{ n: number }>(`select count(*)::int n from outbox.events where ${condition}`)
    return rows[0]?.n ?? Number.NaN
  }

  return {
    admin,
    pool,
    publisher,
    signals,
    failures: () => signals.flatMap(({ signal }) => (signal.kind === 'published' ? (signal.failure ?? []) : [])),
    write,
    count,
    async createTopic(topic, partitions, settings = {}) {
      const configEntries = Object.entries(settings).map(([name, value]) => ({ name, value }))
      await createKafkaTopics(admin, [{ topic, numPartitions: partitions, replicationFactor: 3, configEntries }])
    },
    keepWriting(topic, keys) {
      const writing = (async () => {
        while (!over) await write(keys.map((key) => ({ topic, key, payload: { key } })))
      })()
      stopWriting = async () => {
        over = true
        await writing
      }
      return stopWriting
    },
    published: (atLeast) =>
      expect.poll(() => count(`status = 'published'`), { timeout: 90_000 }).toBeGreaterThanOrEqual(atLeast),
    allPublished: () => expect.poll(() => count(`status <> 'published'`), { timeout: 90_000, interval: 50 }).toBe(0),
    async expectInOrder(...topics) {
      const found = new Map<string, string[]>()
      let copies = 0
      for (const { event } of await readAll(kafkaReader({ config, topics }))) {
        const { key, eventId } = event
        found.set(key ?? '', [...(found.get(key ?? '') ?? []), eventId])
        copies += 1
      }
      const keys = new Set(written.map(({ key }) => key ?? ''))
      for (const key of keys) {
        const expected = written.filter((each) => (each.key ?? '') === key).map(({ eventId }) => eventId)
        expect([...new Set(found.get(key))]).toEqual(expected)
      }
      return { duplicates: copies - written.length }
    },
    async leaderOf(topic, partition) {
      const { topics } = await admin.fetchTopicMetadata({ topics: [topic] })
      return topics[0]?.partitions.find(({ partitionId }) => partitionId === partition)?.leader
    },
    async [Symbol.asyncDispose]() {
      await stopWriting()
      await relay.stop()
      await outbox.close()
      await pool.end()
      await admin.disconnect()
    },
  }
}
