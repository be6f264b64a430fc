import { on } from 'node:events'
import type { DeliveredEvent, Receiver } from '@inorder/core'
import pg from 'pg'
import { createBookkeeping } from './bookkeeping.ts'
import { joinParent } from './child.ts'

export interface ConsumerOrders {
  readonly name: string
  readonly databaseUrl: string
  readonly leaseMs: number
}

export type ToConsumer =
  | { readonly kind: 'batch'; readonly events: readonly DeliveredEvent[] }
  /** Its handlers stop before their commits from now on, and report `uncommitted`. */
  | { readonly kind: 'halt' }

export type FromConsumer =
  | { readonly kind: 'receiving' | 'stored' }
  | { readonly kind: 'slots'; readonly owned: number }
  | { readonly kind: 'applied' | 'uncommitted'; readonly eventId: string }

// The replica that the demo kills.

const parent = joinParent()
const tell: (message: FromConsumer) => void = parent.tell
const { name, databaseUrl, leaseMs } = parent.orders as ConsumerOrders
let halted = false
process.on('message', (message: ToConsumer) => (halted ||= message.kind === 'halt'))

/** The broker is in the parent, which passes each batch on and acknowledges it after `stored`. */
const receiver: Receiver = {
  async receive({ store, signal }) {
    const messages = on(process, 'message', { signal }) as AsyncIterable<[ToConsumer]>
    tell({ kind: 'receiving' })
    for await (const [message] of messages) {
      if (message.kind !== 'batch') continue
      await store(message.events.map((event) => ({ raw: event, decode: () => event })))
      tell({ kind: 'stored' })
    }
  },
}

const pool = new pg.Pool({ connectionString: databaseUrl, max: 8, application_name: name })
pool.on('error', () => undefined)
await createBookkeeping({
  pool,
  receiver,
  leaseMs,
  async beforeCommit({ eventId }) {
    if (halted) await new Promise(() => tell({ kind: 'uncommitted', eventId }))
  },
  onApplied: (eventId) => tell({ kind: 'applied', eventId }),
  onSignal(signal) {
    if (signal.kind === 'slots' && signal.gained > 0) tell({ kind: 'slots', owned: signal.owned })
  },
}).start()
