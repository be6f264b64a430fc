import { setTimeout as pause } from 'node:timers/promises'
import { liveWithParent, tellParent } from '@inorder/harness'
import type pg from 'pg'
import { createConsumer, createOutbox, createTelemetry, fromPg, publisherTo, receiverOf } from './built.ts'
import { enqueueByHand, relayByHand } from './by-hand.ts'
import { type Measured, type Order, stepOf, type Task, type Turn } from './orders.ts'
import { payloadOf } from './payloads.ts'
import { startTelemetrySdk } from './telemetry-sdk.ts'
import { brokerOf, inTransaction, kept, keptPool, measured, simulateNetworkOnce, until, warmPool } from './turn.ts'

const writers = 8

const startSdkOnce = kept(startTelemetrySdk)

const outboxOf = kept(async (turn) => createOutbox({ client: fromPg(await keptPool(turn)) }))

const consumerOf = kept(async (turn) => {
  const pool = await keptPool(turn)
  const consumer = createConsumer({
    name: turn.group,
    client: fromPg(pool),
    db: pool,
    receiver: await receiverOf(brokerOf(turn), turn.destination),
    handlers: {
      async orders({ payload }, { tx }) {
        const { key, step } = stepOf(payload)
        await tx.query('insert into effects (key, step) values ($1, $2)', [key, step])
      },
    },
  })
  await consumer.migrate()
  return consumer
})

/** The clock runs from the end of `start` until the last outcome is stored. */
async function relay(turn: Turn): Promise<Measured> {
  const [pool, bare] = await Promise.all([warmPool(turn.url, 4), publisherTo(brokerOf(turn), turn.destination)])
  if (turn.hasTelemetry) startSdkOnce(turn)
  const telemetry = turn.hasTelemetry ? createTelemetry({ client: fromPg(pool) }) : undefined
  const publisher = telemetry?.publisher(bare) ?? bare
  await publisher.connect(AbortSignal.timeout(30_000))
  const running = createOutbox({ client: fromPg(pool) }).relay({ publisher })
  await running.start()
  const result = await measured(turn, () => until('the relay', () => running.counts().published >= turn.events))
  await running.stop()
  await telemetry?.close()
  await pool.end()
  return result
}

async function consume(turn: Turn): Promise<Measured> {
  const consumer = await consumerOf(turn)
  await consumer.start()
  const isDone = (): boolean => consumer.counts().handled >= turn.first + turn.events
  return measured(turn, () => until('the consumer', isDone)).finally(() => consumer.stop())
}

type Event = Parameters<typeof enqueueByHand>[1]
type Transaction = (order: (tx: Pick<pg.ClientBase, 'query'>) => Promise<unknown>, event: Event) => Promise<unknown>

/** Each transaction has one business row and one event. A key has one writer if the number of keys is a multiple of theirs. */
function write(turn: Turn, transaction: Transaction): Promise<Measured> {
  const { first, events, perSecond = Infinity } = turn
  const began = performance.now()
  async function writer(offset: number): Promise<void> {
    for (let number = offset; number < events; number += writers) {
      const earlyMs = began + (number * 1000) / perSecond - performance.now()
      if (earlyMs > 0) await pause(earlyMs)
      const payload = payloadOf(first + number, turn)
      await transaction(
        (tx) => tx.query('insert into orders (key, step) values ($1, $2)', [payload.key, payload.step]),
        {
          topic: 'orders',
          key: `key-${payload.key}`,
          payload,
        },
      )
    }
  }
  return measured(turn, () => Promise.all(Array.from({ length: writers }, (_, offset) => writer(offset))))
}

const tasks: Record<Task, (turn: Turn) => Promise<unknown>> = {
  async migrate({ url }) {
    const pool = await warmPool(url, 1)
    await createOutbox({ client: fromPg(pool) }).migrate()
    await pool.end()
  },
  relay,
  'relay by hand': relayByHand,
  consume,
  async write(turn) {
    const [pool, outbox] = await Promise.all([keptPool(turn), outboxOf(turn)])
    return write(turn, (order, event) =>
      outbox.transaction(pool, async (tx) => {
        await order(tx)
        await outbox.enqueue(tx, event)
      }),
    )
  },
  async 'write by hand'(turn) {
    const pool = await keptPool(turn)
    return write(turn, (order, event) =>
      inTransaction(pool, async (tx) => {
        await order(tx)
        await enqueueByHand(tx, event)
      }),
    )
  },
  async 'start relay'(turn) {
    const publisher = await publisherTo(brokerOf(turn), turn.destination)
    await (await outboxOf(turn)).relay({ publisher }).start()
  },
  'start consumer': async (turn) => (await consumerOf(turn)).start(),
}

liveWithParent()
process.on('message', (order: Order) => {
  if (order.hasNetwork) simulateNetworkOnce(order)
  void tasks[order.task](order).then((answer) => tellParent(answer ?? {}))
})
await tellParent({ kind: 'started' })
