import { createOutbox, fromPg } from '@inorder/core'
import { type BackfillOptions, type BackfillProgress, backfillConsumer, createConsumer } from '@inorder/core/consumer'
import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import type { BrokerAddress } from '@inorder/harness-brokers'
import pg from 'pg'
import { fanOut } from '../damage/fan-out.ts'
import { archiveHandlers, billingHandlers, type Databases, followUpTopic, producers, topics } from './tables.ts'

export interface MemberOrders {
  readonly name: 'relay' | 'consumer' | 'operator'
  readonly urls: Databases<string>
  /** The database of the relay's outbox, or of the inbox that the consumer or the operator works on. */
  readonly of: keyof Databases<string>
  readonly address: BrokerAddress
  readonly backfill?: Pick<BackfillOptions, 'query' | 'reset'>
  /** The operator's process kills itself at this report of its copy. The first one comes before any row is copied. */
  readonly diesAtReport?: number
}

/** An operator tells each step of its backfill, and at last the result. `later` counts the handled events behind the copies. */
export type OperatorNews =
  BackfillProgress | { readonly step: 'done'; readonly replaced: number; readonly later: number }

liveWithParent()
const { name, urls, of, address, backfill, diesAtReport } = readOrders() as MemberOrders
const connect = (connectionString: string) =>
  fromPg(new pg.Pool({ connectionString, max: 16 }).on('error', () => undefined))
const [client, route] = [connect(urls[of]), fanOut({ address }, [...topics, followUpTopic])]
const [outbox, timing] = [createOutbox({ client }), { leaseMs: 3000, onSignal: () => undefined }]

if (name === 'relay') {
  // A process can take seconds to load, so a relay loads first, and starts at its parent's message.
  const relay = outbox.relay({ publisher: await route.publisher(), ...timing })
  process.once('message', () => void relay.start())
} else if (name === 'consumer') {
  const handlers = of === 'billing' ? billingHandlers(outbox) : archiveHandlers
  const receiver = await route.receiver(Object.keys(handlers), of)
  await createConsumer({ name: of, client, receiver, handlers, ...timing }).start()
}
await tellParent({ kind: 'started' })

if (name === 'operator') {
  let [reports, copies] = [0, 0]
  const outboxes = producers.map((producer) => ({ client: connect(urls[producer]) }))
  const inbox = { client, schema: `inbox_${of}` }
  const { copied, replaced } = await backfillConsumer(outboxes, inbox, {
    actor: 'campaign',
    topic: topics,
    ...backfill,
    onProgress(progress) {
      if (progress.step === 'copy' && ++reports === diesAtReport) process.kill(process.pid, 'SIGKILL')
      copies = progress.copied
      void tellParent(progress)
    },
  })
  await tellParent({ step: 'done', replaced, later: copied - copies } satisfies OperatorNews)
  process.exit(0)
}
