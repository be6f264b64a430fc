import { fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import { memoryBroker, memoryReceiver } from '@inorder/relay-memory'
import { createSink } from '../peers/sink.ts'
import { interceptArrivals } from '../production/network.ts'
import { libraries, type LibraryName, openPool } from './libraries.ts'

// This process runs a library that has nothing to do. It connects only to PostgreSQL, so everything that it receives counts.

export interface IdleOrders {
  readonly subject: LibraryName | 'inorder consumer'
  readonly url: string
}

/** The process answers every message with what it has received since its start. */
export interface Received {
  readonly bytes: number
  readonly answers: number
  readonly seconds: number
}

liveWithParent()
const { subject, url } = readOrders() as IdleOrders
const counts = { bytes: 0, answers: 0 }
interceptArrivals(({ bytes, endsRoundTrip }, deliver) => {
  counts.bytes += bytes
  if (endsRoundTrip) counts.answers += 1
  deliver()
})

if (subject === 'inorder consumer') {
  const pool = openPool(url)
  const receiver = memoryReceiver(memoryBroker())
  const handlers = { orders: () => Promise.resolve() }
  const consumer = createConsumer({ name: 'idle', client: fromPg(pool), db: pool, receiver, handlers })
  await consumer.migrate()
  await consumer.start()
} else {
  await libraries[subject].prepare(url)
  await libraries[subject].consume(url, createSink({ perRunMs: 0, perEventMs: 0 }))
}

process.on('message', () => void tellParent({ ...counts, seconds: performance.now() / 1000 } satisfies Received))
await tellParent({ kind: 'started' })
