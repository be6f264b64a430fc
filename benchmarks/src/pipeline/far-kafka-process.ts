import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import kafkajs from 'kafkajs'
import { interceptArrivals } from '../production/network.ts'
import { createOutbox, fromPg, publisherTo } from './built.ts'
import { envelopeOf } from './fill-stream.ts'
import type { Step } from './orders.ts'
import { happensWithin, warmPool } from './turn.ts'

// This process sends events to a Kafka whose answers are delayed. It answers each list of events with the time that they took.

export interface FarKafkaOrders {
  readonly checkout: string
  readonly isByHand: boolean
  readonly url: string
  readonly kafkaPort: number
  readonly topic: string
  readonly delayMs: number
}

export interface Acknowledged {
  /** The time until the last acknowledgement. It is missing if an acknowledgement did not come in time. */
  readonly ms?: number
}

type Send = (steps: readonly Step[]) => Promise<Acknowledged>

const patienceMs = 60_000
const { isByHand, url, kafkaPort, topic, delayMs } = readOrders() as FarKafkaOrders
const brokers = [`127.0.0.1:${kafkaPort}`]

async function startKafkajs(): Promise<Send> {
  const kafka = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING, retry: { retries: 10 } })
  const producer = kafka.producer({ idempotent: true, createPartitioner: kafkajs.Partitioners.DefaultPartitioner })
  await producer.connect()
  let lastId = 0
  return async (steps) => {
    const began = performance.now()
    const messages = steps.map((payload) => ({
      key: `key-${payload.key}`,
      headers: envelopeOf(++lastId, payload).fields,
      value: JSON.stringify(payload),
    }))
    await producer.send({ topic, acks: -1, messages })
    return { ms: performance.now() - began }
  }
}

async function startRelay(): Promise<Send> {
  const outbox = createOutbox({ client: fromPg(await warmPool(url, 6)) })
  await outbox.migrate()
  let [waiting, acknowledgedAt] = [0, 0]
  const relay = outbox.relay({
    publisher: await publisherTo({ kind: 'kafka', brokers }, topic),
    onSignal(signal) {
      if (signal.kind !== 'published') return
      waiting -= signal.acknowledged
      acknowledgedAt = performance.now()
    },
  })
  await relay.start()
  return async (steps) => {
    waiting = steps.length
    const events = steps.map((payload) => ({ topic: 'orders', key: `key-${payload.key}`, payload }))
    // The clock starts just before the commit, because the relay may find the events before the commit's answer arrives.
    const began = await outbox.transaction((tx) => outbox.enqueue(tx, events).then(() => performance.now()))
    return (await happensWithin(patienceMs, () => waiting <= 0)) ? { ms: acknowledgedAt - began } : {}
  }
}

liveWithParent()
interceptArrivals(({ port }, deliver) => {
  if (port === kafkaPort) setTimeout(deliver, delayMs)
  else deliver()
})
const send = await (isByHand ? startKafkajs() : startRelay())
process.on('message', (steps: Step[]) => void send(steps).then(tellParent))
await tellParent({ kind: 'started' })
