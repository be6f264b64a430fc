import { createOutbox, fromPg } from '@inorder/core'
import pg from 'pg'
import { joinParent } from './child.ts'
import { outboxSchema } from './demo-database.ts'
import { type PublishReply, type PublishRequest, remotePublisher } from './remote-publisher.ts'

export interface RelayOrders {
  readonly name: string
  readonly databaseUrl: string
  readonly leaseMs: number
  readonly backoffMs: number
}

export type ToRelay = PublishReply | { readonly kind: 'stop' }

export type FromRelay = PublishRequest | { readonly kind: 'slots'; readonly owned: number; readonly gained: number }

// One relay in a separate process, so that it can be killed at any point.

const parent = joinParent()
const tell: (message: FromRelay) => void = parent.tell
const orders = parent.orders as RelayOrders
const publisher = remotePublisher(orders.name, tell)
const pool = new pg.Pool({ connectionString: orders.databaseUrl, max: 8, application_name: orders.name })
pool.on('error', () => undefined)
const outbox = createOutbox({ client: fromPg(pool), schema: outboxSchema })
const relay = outbox.relay({
  publisher,
  leaseMs: orders.leaseMs,
  backoffMinMs: orders.backoffMs,
  // The broker rejects an event until another key has overtaken it, however slow the machine is.
  maxAttempts: 1000,
  onSignal(signal) {
    if (signal.kind === 'slots') tell({ kind: 'slots', owned: signal.owned, gained: signal.gained })
  },
})

async function stop(): Promise<void> {
  await outbox.close()
  await pool.end()
  process.exit(0)
}

process.on('message', (message: ToRelay) => {
  if (message.kind === 'published') publisher.answer(message)
  else void stop()
})

await relay.start()
