import { setTimeout as delay } from 'node:timers/promises'
import { createInbox, fromPg, type OutboxEvent } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { decodeEntry, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import pg from 'pg'
import { liveWithParent, tellParent } from '../../../test/chaos/parent-channel.ts'

// One replica that applies the first events of a stream to the table `effects`.

export interface ReplicaOrder {
  readonly way: 'loop' | 'consumer'
  readonly eventsPerTransaction: number
  readonly url: string
  readonly redisUrl: string
  readonly stream: string
  /** Of its group, which must be new. */
  readonly name: string
  readonly events: number
  readonly handlerMs: number
  readonly samplesMemory: boolean
}

export interface ReplicaReport {
  /** From the start of the first handler to the end of the last. */
  readonly perSecond: number
  /** The most that the heap and the buffers had after a garbage collection. */
  readonly bytes: number
}

type Handler = (event: Pick<OutboxEvent, 'key' | 'payload'>, context: { tx: Pick<pg.ClientBase, 'query'> }) => unknown

/** What a service writes without `createConsumer`. It keeps the order only as the single replica. */
async function loop(order: ReplicaOrder, pool: pg.Pool, handler: Handler): Promise<void> {
  const { stream, name } = order
  const client = fromPg(pool)
  const inbox = createInbox({ client })
  const redis = new Redis(order.redisUrl)
  await inbox.migrate()
  await redis.xgroup('CREATE', stream, name, '0')
  for (let left = order.events; left > 0; ) {
    const reply = await redis.xreadgroupBuffer(
      'GROUP',
      name,
      'one',
      'COUNT',
      Math.min(left, 200),
      'STREAMS',
      stream,
      '>',
    )
    const entries = reply?.[0]?.[1] ?? []
    for (const [, fields] of entries) {
      const event = decodeEntry(fields ?? [])
      const claim = { consumer: name, eventId: event.eventId }
      await client.transaction(pool, (tx) => inbox.processOnce(tx, claim, () => handler(event, { tx })))
    }
    await redis.xack(stream, name, ...entries.map(([id]) => id))
    left -= entries.length
  }
  redis.disconnect()
}

async function consume(order: ReplicaOrder, pool: pg.Pool, handler: Handler, done: Promise<void>): Promise<void> {
  await using consumer = createConsumer({
    name: order.name,
    client: fromPg(pool),
    db: pool,
    receiver: redisStreamsReceiver({ url: order.redisUrl, stream: order.stream }),
    handlers: { [order.stream]: handler },
    eventsPerTransaction: order.eventsPerTransaction,
  })
  await consumer.migrate()
  await consumer.start()
  await done
}

async function answer(order: ReplicaOrder): Promise<ReplicaReport> {
  const pool = new pg.Pool({ connectionString: order.url, max: 16 })
  let [handled, began, ended, bytes] = [0, 0, 0, 0]
  let finish = (): void => undefined
  const done = new Promise<void>((resolve) => (finish = resolve))
  const handler: Handler = async ({ key, payload }, { tx }) => {
    began ||= performance.now()
    if (order.handlerMs > 0) await delay(order.handlerMs)
    await tx.query('insert into effects (key, step) values ($1, $2)', [key, Number(Buffer.from(payload ?? []))])
    if (++handled !== order.events) return
    ended = performance.now()
    finish()
  }
  function sample(): void {
    // Buffers that a collection finds are freed in the background. The second one waits for that.
    globalThis.gc?.()
    globalThis.gc?.()
    const { heapUsed, arrayBuffers } = process.memoryUsage()
    bytes = Math.max(bytes, heapUsed + arrayBuffers)
  }
  const sampling = order.samplesMemory ? setInterval(sample, 500) : undefined
  await (order.way === 'loop' ? loop(order, pool, handler) : consume(order, pool, handler, done))
  clearInterval(sampling)
  await pool.end()
  return { perSecond: (order.events * 1000) / (ended - began), bytes }
}

liveWithParent()
process.on('message', (order: ReplicaOrder) => void answer(order).then(tellParent))
await tellParent({ kind: 'started' })
