import { createOutbox, fromPg, type RelayOptions } from '@inorder/core'
import { type HttpEndpoint, httpPublisher } from '@inorder/relay-http'
import type pg from 'pg'

export function openWebhooks(pool: pg.Pool, allowAddresses: string[] = []) {
  const outbox = createOutbox({ client: fromPg(pool), schema: 'webhooks' })

  const publisher = httpPublisher({
    destination: ({ headers }) => headers.customer,
    async endpoint({ headers }) {
      const select = 'select url, secrets from endpoints where customer = $1 and enabled'
      const { rows } = await pool.query<HttpEndpoint>(select, [headers.customer])
      return rows[0]
    },
    allowAddresses,
  })

  const onFailed: RelayOptions['onFailed'] = async ({ eventId }, cause) => {
    console.error(`Webhook ${eventId} failed: ${String(cause)}`)
    const { status, destination, url } = cause as { status?: number; destination?: string; url?: string }
    // The query compares the URL, because the customer may have entered a new URL after this request.
    const disable = 'update endpoints set enabled = false where customer = $1 and url = $2'
    if (status === 410) await pool.query(disable, [destination, url])
  }
  const relay = outbox.relay({ publisher, onFailed })

  async function shipOrder(customer: string, orderId: string): Promise<void> {
    await outbox.transaction(async (tx) => {
      await tx.query("update orders set status = 'shipped' where id = $1", [orderId])
      await outbox.enqueue(tx, {
        topic: 'webhooks',
        key: `${customer}/${orderId}`,
        headers: { customer },
        payload: { type: 'order.shipped', orderId },
      })
    })
  }

  return { outbox, relay, shipOrder }
}
