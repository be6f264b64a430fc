import * as current from '@inorder/core'
import * as currentConsumer from '@inorder/core/consumer'
import { freshDatabase, startRedis, until } from '@inorder/harness'
import * as currentRedis from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import pg from 'pg'
import { expect, onTestFinished } from 'vitest'
import { inorder } from '../../packages/cli/test/terminal.ts'
import type { Version } from './load-release.ts'

export const upgraded: Version = { ...current, ...currentConsumer, ...currentRedis }

/** What SECURITY.md of the latest release gives a consumer. */
export const consumerGrants = (role: string): string => `set local search_path = inbox_billing;
grant usage on schema inbox_billing to ${role};
grant select on migrations, settings, holds to ${role};
grant select, insert, update, delete on events, relays to ${role};
grant select, insert, delete on failures, group_topics to ${role};
grant select, insert, update on slots, retentions, sources, positions to ${role};
grant select, update, delete on processed_events to ${role}`

export const eventually = (check: () => unknown): Promise<unknown> => until(check, { timeoutMs: 60_000, everyMs: 100 })

interface ReplicaOptions {
  /** The replica reads the stream of each of these topics, and has a handler for it. Default: `orders`. */
  readonly topics?: readonly string[]
  readonly startAt?: 'oldest' | 'now'
  readonly decode?: () => { id: string; topic: string; key: string; payload: number }
}

/** For each topic and key, the numbers of its events in their order. */
type Numbers = Record<string, number[]>

const shared = { leaseMs: 6000, onSignal: () => undefined }

/** An outbox and the inbox of `billing`, which the version `old` has created, with a Redis between them. No process runs yet. */
export async function upgradeFixture(old: Version, keyCount = 20) {
  const keys = Array.from({ length: keyCount }, (_, key) => `key-${key}`)
  const open = new AsyncDisposableStack()
  onTestFinished(() => open.disposeAsync())
  const url = await freshDatabase()
  const pool = new pg.Pool({ connectionString: url, max: 60 }).on('error', () => undefined)
  open.defer(() => pool.end())
  const redis = open.use(await startRedis())
  const admin = open.adopt(new Redis(redis.url), (client) => client.disconnect())
  await pool.query('create table effects (position bigint generated always as identity, lane text, number int)')
  const count = async (from: string): Promise<number> => (await pool.query(`select from ${from}`)).rowCount ?? 0

  const effect: currentConsumer.ConsumerHandler<pg.ClientBase> = (event, { tx }) =>
    tx.query('insert into effects (lane, number) values ($1, $2)', [
      `${event.topic}/${event.key}`,
      current.readJson(event),
    ])
  const outboxOf = (version: Version) => open.use(version.createOutbox({ client: version.fromPg(pool) }))
  const consumerOf = (version: Version, { topics = ['orders'], ...more }: ReplicaOptions = {}) =>
    open.use(
      version.createConsumer({
        name: 'billing',
        client: version.fromPg(pool),
        db: pool,
        receiver: topics.map((stream) => version.redisStreamsReceiver({ url: redis.url, stream })),
        handlers: { ...Object.fromEntries(topics.map((topic) => [topic, effect])), ignored: null },
        ...shared,
        ...more,
      }),
    )
  const writer = outboxOf(old)
  await writer.migrate()
  await consumerOf(old).migrate()

  const rounds = new Map<string, number>()
  /** Commits the next numbers of every key of a topic. */
  async function write(topic = 'orders', length = 1): Promise<void> {
    const first = rounds.get(topic) ?? 0
    const events = Array.from({ length }, (_, n) => keys.map((key) => ({ topic, key, payload: first + n }))).flat()
    await writer.transaction(pool, (tx) => writer.enqueue(tx, events))
    rounds.set(topic, first + length)
  }
  const published = () => eventually(async () => expect(await count(`outbox.events where status = 'pending'`)).toBe(0))

  return {
    pool,
    count,
    write,
    published,
    /** Gives each key the numbers up to 54, which the broker no longer has. The latest release waits only after 1,000 events. */
    writePast: async (topic = 'orders'): Promise<void> => {
      await write(topic, 55)
      await published()
      await admin.xtrim(topic, 'MAXLEN', 0)
    },
    /** Commits an event of `orders` whose type the consumer ignores. */
    writeIgnored: () =>
      writer.transaction(pool, (tx) =>
        writer.enqueue(tx, { topic: 'orders', type: 'ignored', key: 'key-0', payload: 0 }),
      ),
    /** Adds a message of another producer to the stream `orders`. */
    writeForeign: () => admin.xadd('orders', '*', 'text', 'any'),
    /** Applies the new migrations to the outbox and to the inbox, or only to one of them. */
    migrate: async (only?: 'outbox' | 'inbox'): Promise<void> => {
      const ends = { outbox: outboxOf, inbox: consumerOf }
      for (const end of only === undefined ? Object.values(ends) : [ends[only]])
        expect((await end(upgraded).migrate()).applied).not.toEqual([])
    },
    startRelay: async (version: Version): Promise<current.Relay> => {
      const relay = outboxOf(version).relay({ publisher: version.redisStreamsPublisher({ url: redis.url }), ...shared })
      await relay.start()
      return relay
    },
    startReplica: async (version: Version, options?: ReplicaOptions): Promise<currentConsumer.Consumer> => {
      const replica = consumerOf(version, options)
      await replica.start()
      return replica
    },
    backfill: (...flags: string[]) =>
      inorder(['--url', url, 'backfill', '--topic', 'orders', '--consumer', `billing=${url}`, '--yes', ...flags]),
    /** What the producer has committed to these topics, from the number `from` on. */
    written: (topics: readonly string[] = ['orders'], from = 0): Numbers =>
      Object.fromEntries(
        topics.flatMap((topic) => {
          const numbers = Array.from({ length: (rounds.get(topic) ?? 0) - from }, (_, n) => from + n)
          return keys.map((key) => [`${topic}/${key}`, numbers])
        }),
      ),
    /** What the handlers have written. */
    effects: async (): Promise<Numbers> => {
      const { rows } = await pool.query<{ lane: string; numbers: number[] }>(
        'select lane, array_agg(number order by position) numbers from effects group by lane',
      )
      return Object.fromEntries(rows.map(({ lane, numbers }) => [lane, numbers]))
    },
  }
}

export type UpgradeFixture = Awaited<ReturnType<typeof upgradeFixture>>

/** Resolves when these relays, or these replicas, own equal shares of the slots. */
export const shareSlots = (...members: { health(): { slots: number } }[]): Promise<unknown> =>
  eventually(() => expect(members.map((each) => each.health().slots)).toEqual(members.map(() => 256 / members.length)))
