import { createOutbox, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import type { BrokerAddress } from '@inorder/harness-brokers'
import pg from 'pg'
import { handlerFor } from '../backfill/tables.ts'
import { fanOut } from '../damage/fan-out.ts'
import { topics } from './plan.ts'

export interface MemberOrders {
  readonly name: string
  readonly url: string
  readonly address: BrokerAddress
  /** The topics of a consumer. Without them, the process is a relay. */
  readonly reads?: readonly string[]
}

/** A consumer passes on the advice of each notice in its log. */
export interface Logged {
  readonly advice: string
}

liveWithParent()
const { name, url, address, reads } = readOrders() as MemberOrders
const client = fromPg(new pg.Pool({ connectionString: url, max: 8 }).on('error', () => undefined))
const [route, leaseMs] = [fanOut({ address }, topics), 3000]

if (reads === undefined) {
  await createOutbox({ client })
    .relay({ publisher: await route.publisher(), leaseMs, onSignal: () => undefined })
    .start()
} else {
  await createConsumer({
    name,
    client,
    receiver: await route.receiver(reads, name),
    handlers: Object.fromEntries(reads.map((topic) => [topic, handlerFor(topic)])),
    concurrency: 4,
    leaseMs,
    onSignal(signal) {
      if (signal.kind === 'notice') void tellParent({ advice: signal.fix } satisfies Logged)
    },
  }).start()
}
await tellParent({ kind: 'started' })
