import { available, freshDatabase } from '@inorder/harness'
import { startBroker } from '@inorder/harness-brokers'
import { expect, onTestFinished, test, vi } from 'vitest'

test.skipIf(!available('kafka'))(
  'the sample for other producers leaves out the history, and drops a repeat',
  async () => {
    await using broker = await startBroker('kafka', { destinations: ['payments'] })
    const pay = (...orders: string[]): Promise<unknown> =>
      broker.send(
        'payments',
        orders.map((orderId) => ({
          key: 'k',
          body: JSON.stringify({ orderId, paymentId: `for ${orderId}` }),
        })),
      )
    await pay('old')
    onTestFinished(() => void vi.unstubAllEnvs())
    vi.stubEnv('KAFKA_BROKERS', broker.variables.KAFKA_BROKERS)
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
