import { available, freshDatabase, startKafka } from '@inorder/harness'
import { expect, onTestFinished, test, vi } from 'vitest'
import { produce } from '../chaos/foreign/plain-producer.ts'

test.skipIf(!available('kafka'))(
  'the sample for other producers leaves out the history, and drops a repeat',
  async () => {
    await using server = await startKafka({ settings: { 'auto.create.topics.enable': 'true' } })
    const pay = (...orders: string[]): Promise<void> =>
      produce(
        { kind: 'kafka', brokers: [server.broker] },
        'payments',
        orders.map((orderId) => ({
          key: 'k',
          headers: {},
          body: JSON.stringify({ orderId, paymentId: `for ${orderId}` }),
        })),
      )
    await pay('old')
    onTestFinished(() => void vi.unstubAllEnvs())
    vi.stubEnv('KAFKA_BROKER', server.broker)
    vi.stubEnv('DATABASE_URL', await freshDatabase('create table receipts (order_id text, payment jsonb)'))
    const { pool, billing } = await import('../../docs/samples/how-to/other-producers.ts')
    onTestFinished(() => pool.end())
    await using consumer = billing
    await pay('new', 'new')
    await expect.poll(() => consumer.counts(), { timeout: 60_000 }).toMatchObject({ received: 2, handled: 1 })
    expect((await pool.query('table receipts')).rows).toEqual([
      { order_id: 'new', payment: { orderId: 'new', paymentId: 'for new' } },
    ])
  },
)
