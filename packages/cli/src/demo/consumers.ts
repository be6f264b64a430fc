import { EventEmitter, once } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import type { ReceivedMessage } from '@inorder/core'
import { type MemoryBroker, memoryReceiver } from '@inorder/relay-memory'
import pg from 'pg'
import { createBookkeeping } from './bookkeeping.ts'
import { type Child, startChild } from './child.ts'
import type { ConsumerOrders, FromConsumer, ToConsumer } from './consumer-process.ts'
import { consumerName } from './demo-database.ts'
import type { Screen } from './screen.ts'

/** Two replicas: consumer-A in this process, and consumer-B in another one. */
export interface Consumers extends AsyncDisposable {
  /** Rejects when consumer-B ends unexpectedly. */
  readonly failed: Promise<void>
  /** Creates the inbox, and starts consumer-A. */
  startFirst(): Promise<void>
  /** Resolves when consumer-B owns its first slots. */
  startSecond(signal: AbortSignal): Promise<void>
  /** Kills consumer-B between the next write of a handler and its commit. Resolves with the id of that event. */
  killSecond(signal: AbortSignal): Promise<string>
  /** Resolves when consumer-A has received every message and applied every event, or when `signal` aborts. */
  drain(signal: AbortSignal): Promise<void>
}

type Options = Omit<ConsumerOrders, 'name'> & {
  readonly broker: MemoryBroker
  readonly screen: Screen
  readonly onApplied: (eventId: string, replica: string) => void
}

export function createConsumers({ broker, screen, onApplied, databaseUrl, leaseMs }: Options): Consumers {
  const receiver = memoryReceiver(broker)
  const pool = new pg.Pool({ connectionString: databaseUrl, max: 8, application_name: 'consumer-A' })
  pool.on('error', () => undefined)
  const first = createBookkeeping({ pool, receiver, leaseMs, onApplied: (eventId) => onApplied(eventId, 'consumer-A') })
  /** Emits each message of consumer-B under its kind. */
  const news = new EventEmitter()
  const killed = new AbortController()
  let second: Child<ToConsumer> | undefined
  const failed = once(news, 'crashed').then(([how]) =>
    Promise.reject(new Error(`consumer-B ended with ${String(how)}`)),
  )
  failed.catch(() => undefined)

  async function receiveForSecond({ signal }: AbortController): Promise<void> {
    async function store(messages: readonly ReceivedMessage[]): Promise<void> {
      second?.tell({ kind: 'batch', events: messages.map((message) => message.decode()) })
      await once(news, 'stored', { signal })
    }
    // It rejects while the broker is unavailable.
    while (!signal.aborted) await receiver.receive({ name: consumerName, store, signal }).catch(() => delay(100))
  }

  function hear(message: FromConsumer): void {
    if (message.kind === 'receiving') void receiveForSecond(killed)
    if (message.kind === 'applied') onApplied(message.eventId, 'consumer-B')
    if (message.kind === 'slots') screen.say('consumer', `consumer-B owns ${message.owned} of 256 slots`)
    news.emit(message.kind, message)
  }

  async function kill(): Promise<void> {
    killed.abort()
    second?.kill()
    await second?.ended
  }

  return {
    failed,
    async startFirst() {
      await first.migrate()
      await first.start()
    },
    async startSecond(signal) {
      const orders: ConsumerOrders = { name: 'consumer-B', databaseUrl, leaseMs }
      second = startChild('consumer-process', orders, (message) => hear(message as FromConsumer))
      void second.ended.then((how) => killed.signal.aborted || news.emit('crashed', how))
      await once(news, 'slots', { signal })
    },
    async killSecond(signal) {
      second?.tell({ kind: 'halt' })
      const [{ eventId }] = (await once(news, 'uncommitted', { signal })) as [{ eventId: string }]
      await kill()
      return eventId
    },
    async drain(signal) {
      await broker.untilReceived(consumerName, { signal }).catch(() => undefined)
      await first.drain({ signal })
    },
    async [Symbol.asyncDispose]() {
      await kill()
      await first.stop()
      await pool.end()
    },
  }
}
