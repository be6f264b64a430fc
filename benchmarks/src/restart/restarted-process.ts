import type { OutboxEvent } from '@inorder/core'
import { liveWithParent, monotonicTime, readOrders, tellParent } from '@inorder/harness'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import pg from 'pg'
import { createConsumer, createOutbox, fromPg, receiverOf } from '../pipeline/built.ts'

// One relay or one consumer with default options, which has created its schema and waits for its start.

export interface Question {
  readonly kind: 'start' | 'report'
}

export interface Report {
  /** The keys that were published or handled since the last report, each with its `monotonicTime`. */
  readonly arrivals: readonly (readonly [key: string, at: number])[]
}

const { url, redisUrl } = readOrders() as { readonly url: string; readonly redisUrl?: string }
const client = fromPg(new pg.Pool({ connectionString: url, max: 20 }).on('error', () => undefined))
const arrivals: [string, number][] = []
const onSignal = (): void => undefined

function note({ key }: Pick<OutboxEvent, 'key'>): void {
  arrivals.push([key ?? '', monotonicTime()])
}

async function prepare(): Promise<{ start(): Promise<void> }> {
  if (redisUrl === undefined) {
    const outbox = createOutbox({ client })
    await outbox.migrate()
    const publish = (batch: readonly OutboxEvent[]) => Promise.resolve({ acknowledged: batch.map(note).length })
    return outbox.relay({ publisher: { ...memoryPublisher(memoryBroker()), publish }, onSignal })
  }
  const receiver = await receiverOf({ kind: 'redis', url: redisUrl }, 'orders')
  const consumer = createConsumer({ name: 'billing', client, receiver, handlers: { paid: note }, onSignal })
  await consumer.migrate()
  return consumer
}

liveWithParent()
const prepared = await prepare()
process.on('message', ({ kind }: Question) => {
  // The traffic must go on while the start is under way.
  if (kind === 'start') void prepared.start()
  void tellParent({ arrivals: arrivals.splice(0) })
})
await tellParent({ kind: 'started' })
