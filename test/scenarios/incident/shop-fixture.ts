import { createOutbox, fromPg } from '@inorder/core'
import { type RedisServer, startPostgres, startRedis, until } from '@inorder/harness'
import { redisStreamsReader } from '@inorder/relay-redis-streams'
import pg from 'pg'
import { folderWithConfig, type Program, startInorder } from '../../../packages/cli/test/program.ts'
import { type Ended, inorder, objects } from '../../../packages/cli/test/terminal.ts'
import { readAll } from '../brokers/read-all.ts'

/** The largest event that the broker of the shop takes. */
export const maxEventBytes = 1000

/**
 * A shop whose relay runs in a separate process, with a broker that may be killed, and an operator at a command line.
 */
export interface ShopFixture {
  readonly url: string
  /** For injecting a fault and checking the end. The operator who searches for the cause has only the command line. */
  readonly pool: pg.Pool
  readonly redis: RedisServer
  /** The row ids of the written events, by key, in order. */
  readonly written: ReadonlyMap<string, readonly string[]>
  /** Writes an event of `bytes` bytes for each of the keys in one transaction, and returns their row ids. */
  readonly write: (keys: readonly string[], bytes?: number) => Promise<string[]>
  /** The row ids of a key at the broker, in the order in which they arrived. */
  readonly arrived: (key: string) => Promise<string[]>
  /** Starts the relay of the configuration, and resolves when it works. */
  readonly startRelay: () => Promise<Program>
  /** One command line, in the folder of the configuration. */
  readonly run: (...args: string[]) => Promise<Ended>
  /** Repeats the command until `accept` accepts its answer. */
  readonly ask: (args: readonly string[], accept: (answer: Ended) => void) => Promise<Ended>
}

/** Opens a shop without a relay and without tables. `disposal` ends its servers, even if it cannot be opened. */
export async function openShop(disposal: AsyncDisposableStack): Promise<ShopFixture> {
  const atEnd = (clean: () => void): void => {
    disposal.defer(() => {
      clean()
      return Promise.resolve()
    })
  }
  const postgres = disposal.use(await startPostgres({ durable: true }))
  const redis = disposal.use(await startRedis({ appendOnly: true }))
  const url = await postgres.createDatabase('shop')
  const pool = new pg.Pool({ connectionString: url, max: 4 })
  // The session that an operator ends is not one of these, but the server also ends these when it stops.
  pool.on('error', () => undefined)
  disposal.defer(() => pool.end())
  const outbox = createOutbox({ client: fromPg(pool) })
  disposal.defer(() => outbox.close())
  const folder = folderWithConfig(configuration(url, redis.url), atEnd)
  const written = new Map<string, string[]>()
  const run = (...args: string[]): Promise<Ended> =>
    inorder(['--url', url, '--schema', 'outbox', ...args], { cwd: folder })

  return {
    url,
    pool,
    redis,
    written,
    async write(keys, bytes = 10) {
      const events = keys.map((key) => ({ topic: 'orders', key, payload: 'x'.repeat(bytes) }))
      const ids = (await outbox.transaction(pool, (tx) => outbox.enqueue(tx, events))).map(({ id }) => id)
      for (const [at, key] of keys.entries()) written.set(key, [...(written.get(key) ?? []), ids[at] ?? ''])
      return ids
    },
    async arrived(key) {
      const arrivals = await readAll(redisStreamsReader({ connection: redis.url, streams: ['orders'] }))
      return arrivals.filter(({ event }) => event.key === key).map(({ event }) => event.id)
    },
    async startRelay() {
      const relay = startInorder(['relay', 'run'], folder, atEnd)
      await relay.shows(/owns 256 of 256 slots/)
      return relay
    },
    run,
    ask: (args, accept) =>
      until(
        async () => {
          const answer = await run(...args)
          accept(answer)
          return answer
        },
        { timeoutMs: 30_000, everyMs: 100 },
      ),
  }
}

/** A relay that holds exhausted events, has a short lease, and keeps published events. */
function configuration(url: string, redisUrl: string): string {
  return `
import { redisStreamsPublisher, redisStreamsReader } from '@inorder/relay-redis-streams'

const connection = ${JSON.stringify(redisUrl)}

export default {
  url: ${JSON.stringify(url)},
  relay: {
    publisher: () => redisStreamsPublisher({ connection, maxEventBytes: ${maxEventBytes} }),
    onExhausted: 'block',
    leaseMs: 3000,
    retainPublishedMs: Infinity,
  },
  reader: () => redisStreamsReader({ connection, streams: ['orders'] }),
}
`
}

/** The one object of an answer with `--json`. */
export function objectOf(answer: Ended): Record<string, unknown> {
  const [only = {}] = objects(answer)
  return only
}
