import { createOutbox, fromPg } from '@inorder/core'
import { type BackfillOptions, backfillConsumer, createConsumer } from '@inorder/core/consumer'
import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import { type BrokerAddress, publisherFor, receiverFor } from '@inorder/harness-brokers'
import pg from 'pg'
import { handlers, topic } from './tables.ts'

export interface MemberOrders {
  readonly name: 'relay' | 'consumer' | 'operator'
  readonly shopUrl: string
  readonly ledgerUrl: string
  readonly broker: BrokerAddress
  readonly backfill?: Pick<BackfillOptions, 'query' | 'reset'>
  /** The operator's process kills itself at this report of its copy. The first one comes before any row is copied. */
  readonly diesAtReport?: number
}

liveWithParent()
const { name, shopUrl, ledgerUrl, broker, backfill, diesAtReport } = readOrders() as MemberOrders
const connect = (connectionString: string) =>
  fromPg(new pg.Pool({ connectionString, max: 16 }).on('error', () => undefined))
const timing = { leaseMs: 3000, onSignal: () => undefined }

if (name === 'relay') {
  const publisher = await publisherFor(broker)
  await createOutbox({ client: connect(shopUrl) })
    .relay({ publisher, ...timing })
    .start()
} else if (name === 'consumer') {
  const receiver = await receiverFor(broker, [topic])
  await createConsumer({ name: 'billing', client: connect(ledgerUrl), receiver, handlers, ...timing }).start()
}
await tellParent({ kind: 'started' })

if (name === 'operator') {
  let reports = 0
  const inbox = { client: connect(ledgerUrl), schema: 'inbox_billing' }
  await backfillConsumer({ client: connect(shopUrl) }, inbox, {
    actor: 'campaign',
    topic,
    ...backfill,
    onProgress({ step }) {
      if (step === 'copy' && ++reports === diesAtReport) process.kill(process.pid, 'SIGKILL')
    },
  })
  process.exit(0)
}
