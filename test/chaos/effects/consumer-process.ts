import { setTimeout as delay } from 'node:timers/promises'
import { fromDrizzle, fromPg, type Receiver, type SqlClient } from '@inorder/core'
import { type ConsumerHandler, type ConsumerSignal, createConsumer } from '@inorder/core/consumer'
import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import { receiverFor } from '@inorder/harness-brokers'
import pg from 'pg'
import { chance } from '../chance.ts'
import { isPayloadOf } from '../payload.ts'
import type { ConsumerOrders, FromConsumer, Place, ToConsumer } from './consumers.ts'
import { consumerName, poisonHeader } from './tables.ts'

// One replica of the consumer, as an application would run it. On request it waits at a place, for the parent to strike.

liveWithParent()
const orders = readOrders() as ConsumerOrders
const tell = (message: FromConsumer): void => void tellParent(message)
let awaited: Place | undefined
/** The parent answers in order. */
const waiting: (() => void)[] = []
let calls = 0

async function reach(place: Place): Promise<void> {
  if (place !== awaited) return
  awaited = undefined
  await new Promise<void>((resolve) => {
    waiting.push(resolve)
    tell({ kind: 'reached', place })
  })
}

function watched(receiver: Receiver): Receiver {
  return {
    ...receiver,
    receive: (context) =>
      receiver.receive({
        ...context,
        async store(messages) {
          await reach('before storing')
          await context.store(messages)
          await reach('before acknowledging')
        },
      }),
  }
}

function report(signal: ConsumerSignal): void {
  if (signal.kind === 'received' || signal.kind === 'lease-lost') tell(signal)
  else if (signal.kind === 'fault') tell({ kind: 'fault', what: `${signal.what}: ${String(signal.cause)}` })
  else if (signal.kind === 'published' && signal.failure?.kind === 'unavailable')
    tell({ kind: 'waiting', eventIds: signal.events.map(({ eventId }) => eventId) })
  else if (signal.kind === 'receiver' && signal.cause instanceof Error)
    tell({ kind: 'note', what: `is ${signal.status}: ${signal.cause.message}` })
}

interface HandlerLibrary {
  readonly client: SqlClient<unknown, unknown>
  insertEffect(tx: unknown, eventId: string): Promise<unknown>
  readFixes(tx: unknown): Promise<pg.QueryResult>
}

function withPg(): HandlerLibrary {
  return {
    client: fromPg(pool),
    insertEffect: (tx: pg.ClientBase, eventId) =>
      tx.query('insert into effects (event_id, replica) values ($1, $2)', [eventId, orders.name]),
    readFixes: (tx: pg.ClientBase) => tx.query('select from fixes'),
  }
}

async function withDrizzle(): Promise<HandlerLibrary> {
  const [{ sql }, { drizzle }] = await Promise.all([import('drizzle-orm'), import('drizzle-orm/node-postgres')])
  const db = drizzle(pool)
  return {
    client: fromDrizzle(db),
    insertEffect: (tx: typeof db, eventId) =>
      tx.execute(sql`insert into effects (event_id, replica) values (${eventId}, ${orders.name})`),
    readFixes: (tx: typeof db) => tx.execute(sql`select from fixes`),
  }
}

const handle: ConsumerHandler<unknown> = async ({ eventId, type, headers, payload }, { tx }) => {
  const isFromWriters = orders.decode === undefined && !(poisonHeader in headers)
  if (isFromWriters && !isPayloadOf(eventId, payload))
    tell({ kind: 'fault', what: `got a wrong payload for ${eventId}` })
  // The effect comes first, so that every failure has something to roll back.
  await library.insertEffect(tx, eventId)
  await reach('in a handler')
  if (poisonHeader in headers && (await library.readFixes(tx)).rows.length === 0) throw new Error('poison on purpose')
  const drawn = chance(orders.seed, orders.name, ++calls)
  if (drawn < (type === 'failing' ? 0.15 : 0.01)) throw new Error('failed on purpose')
  // A slow handler lets the next event of its key overtake it, if anything does.
  if (type === 'slow' || drawn > 0.95) await delay(20)
}

const pool = new pg.Pool({ connectionString: orders.databaseUrl, max: 16, application_name: orders.name })
pool.on('error', () => undefined)
const library = orders.library === 'drizzle' ? await withDrizzle() : withPg()
const consumer = createConsumer({
  name: consumerName,
  client: library.client,
  receiver: watched(await receiverFor(orders.broker, orders.topics)),
  handlers: {
    ...Object.fromEntries(orders.handlers.map((name) => [name, handle])),
    ...Object.fromEntries((orders.ignored ?? []).map((name) => [name, null])),
  },
  ...(orders.decode && { decode: orders.decode }),
  leaseMs: orders.leaseMs,
  handlerTimeoutMs: orders.handlerTimeoutMs,
  eventsPerTransaction: orders.eventsPerTransaction,
  keysPerTransaction: orders.keysPerTransaction,
  backoffMinMs: 20,
  backoffMaxMs: 200,
  onSignal: report,
})

async function stop(): Promise<void> {
  await consumer.stop()
  await pool.end()
  process.exit(0)
}

process.on('message', (message: ToConsumer) => {
  if (message.kind === 'wait') awaited = message.place
  else if (message.kind === 'continue') waiting.shift()?.()
  else void stop()
})

await consumer.migrate()
await consumer.start()
await tellParent({ kind: 'started' })
