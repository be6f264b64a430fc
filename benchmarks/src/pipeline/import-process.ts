import { setTimeout as pause } from 'node:timers/promises'
import type { OutboxEvent, RunResult } from '@inorder/core'
import { liveWithParent, tellParent } from '@inorder/harness'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import type pg from 'pg'
import { createConsumer, createOutbox, fromPg, receiverOf } from './built.ts'
import { fillStream } from './fill-stream.ts'
import { type Step, stepOf } from './orders.ts'
import { happensWithin, warmPool } from './turn.ts'

// This process plays one import, in a relay or in a consumer, and sends a live event of another key in the middle of it.

export interface ImportOrder {
  readonly url: string
  /** With the port of a Redis, the import goes to a consumer. Without it, the import goes to a relay. */
  readonly redisPort: number | undefined
  readonly events: number
}

export interface ImportReport {
  /** The imported events that had not arrived when the live event was sent. */
  readonly left: number
  /** The imported events that arrived while the live event waited. */
  readonly passed: number
  readonly sent: number
  readonly arrivals: readonly Step[]
}

/** Resolves when the events are in the outbox, or in the consumer's stream. */
type Send = (steps: readonly Step[]) => Promise<unknown>

const brokerPerSecond = 300
const handlerMs = 20
const shareBeforeLive = 0.35
const patienceMs = 120_000

const arrivals: Step[] = []
/** Once the live event has arrived, the rest of the import runs at full speed, which keeps the run short. */
let isSlow = true

async function startRelay(pool: pg.Pool): Promise<Send> {
  let busyUntil = 0
  /** This is a stand-in for a slow broker. It takes events at a fixed rate, in the order of the calls. */
  async function publish(batch: readonly OutboxEvent[]): Promise<RunResult> {
    const now = performance.now()
    busyUntil = Math.max(busyUntil, now) + (batch.length * 1000) / brokerPerSecond
    if (isSlow) await pause(busyUntil - now)
    arrivals.push(...batch.map(({ payload }) => stepOf(payload)))
    return { acknowledged: batch.length }
  }
  const outbox = createOutbox({ client: fromPg(pool) })
  await outbox.migrate()
  // The stand-in needs longer than the default timeout for the events that a relay has in flight.
  const publisher = { ...memoryPublisher(memoryBroker()), publish }
  await outbox.relay({ publisher, publishTimeoutMs: patienceMs }).start()
  return (steps) => {
    const events = steps.map((payload) => ({ topic: 'orders', key: `key-${payload.key}`, payload }))
    return outbox.transaction((tx) => outbox.enqueue(tx, events))
  }
}

async function startConsumer(pool: pg.Pool, redisPort: number): Promise<Send> {
  const consumer = createConsumer({
    name: 'effects',
    client: fromPg(pool),
    receiver: await receiverOf({ kind: 'redis', url: `redis://127.0.0.1:${redisPort}` }, 'orders'),
    handlers: {
      async orders({ payload }) {
        if (isSlow) await pause(handlerMs)
        arrivals.push(stepOf(payload))
      },
    },
  })
  await consumer.migrate()
  await consumer.start()
  let lastId = 0
  return (steps) => {
    lastId += steps.length
    return fillStream(redisPort, 'orders', lastId - steps.length, steps)
  }
}

async function play({ url, redisPort, events }: ImportOrder): Promise<ImportReport> {
  const pool = await warmPool(url, 1)
  const send = await (redisPort === undefined ? startRelay(pool) : startConsumer(pool, redisPort))
  const imported = Array.from({ length: events }, (_, key) => ({ key, step: 0 }))
  await send(imported)
  await happensWithin(patienceMs, () => arrivals.length >= events * shareBeforeLive)

  const [before, live] = [arrivals.length, { key: events, step: 0 }]
  const placeOfLive = (): number => arrivals.findIndex(({ key }) => key === live.key)
  await send([live])
  const place = (await happensWithin(patienceMs, () => placeOfLive() >= 0)) ? placeOfLive() : arrivals.length

  // A key with only one event could never be out of order, so every tenth key gets a second event.
  const updates = imported.filter(({ key }) => key % 10 === 0).map(({ key }) => ({ key, step: 1 }))
  await send(updates)
  isSlow = false
  const sent = events + 1 + updates.length
  const distinct = (): number => new Set(arrivals.map(({ key, step }) => `${key} ${step}`)).size
  await happensWithin(patienceMs, () => arrivals.length >= sent && distinct() >= sent)
  return { left: events - before, passed: place - before, sent, arrivals }
}

liveWithParent()
process.on('message', (order: ImportOrder) => void play(order).then(tellParent))
await tellParent({ kind: 'started' })
