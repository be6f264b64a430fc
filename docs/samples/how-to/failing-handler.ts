import { type ConsumerHandler, permanent, retryIn, transient } from '@inorder/core/consumer'
import type pg from 'pg'

export const chargeOrder: ConsumerHandler<pg.PoolClient> = async (event, { tx }) => {
  const response = await fetch('https://payments.example/charges', {
    method: 'POST',
    headers: { 'idempotency-key': event.eventId },
    body: JSON.stringify({ order: event.key }),
    // This ends before the handler's own limit of 5 seconds, which would use up an attempt.
    signal: AbortSignal.timeout(3000),
  }).catch((error: unknown) => {
    throw transient(error)
  })
  if (response.status >= 500) throw transient(new Error('The payment service is down'))
  if (response.status === 429) throw retryIn(30_000)
  if (response.status === 402) throw permanent(new Error('The payment service refused the charge'))
  if (!response.ok) throw new Error(`The payment service answered ${String(response.status)}`)
  await tx.query('update invoices set paid = true where order_id = $1', [event.key])
}
