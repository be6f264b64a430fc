import { createOutbox, fromPg } from '@inorder/core'
import { available, freshDatabase, startKafka } from '@inorder/harness'
import { Admin } from '@platformatic/kafka'
import pg from 'pg'
import { expect, test } from 'vitest'
import { startConsumer, startRelay } from '../../docs/samples/how-to/platformatic-kafka.ts'

test.skipIf(!available('kafka'))(
  'the sample for @platformatic/kafka publishes what was committed, and its consumer gets it in order',
  async () => {
    const server = await startKafka()
    const pool = new pg.Pool({ connectionString: await freshDatabase() })
    const outbox = createOutbox({ client: fromPg(pool) })
    await outbox.migrate()
    const admin = new Admin({ clientId: 'test', bootstrapBrokers: [server.broker] })
    await admin.createTopics({ topics: ['orders'], partitions: 3, replicas: 1 })
    await admin.close()

    const relay = await startRelay(pool, [server.broker])
    const types = ['placed', 'paid', 'shipped']
    await outbox.transaction(pool, (tx) =>
      outbox.enqueue(
        tx,
        types.map((type) => ({ topic: 'orders', key: 'order-7', type, payload: {} })),
      ),
    )
    const found: (string | null)[] = []
    const stop = await startConsumer([server.broker], async ({ type }) => void found.push(type))
    await expect.poll(() => found, { timeout: 60_000 }).toEqual(types)

    await stop()
    await relay.stop()
    await outbox.close()
    await pool.end()
    await server.stop()
  },
)
