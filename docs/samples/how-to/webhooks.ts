import { createOutbox, fromPg, type RelayOptions } from '@inorder/core'
import { type HttpEndpoint, httpPublisher } from '@inorder/relay-http'
import type pg from 'pg'

/** Needs the table `endpoints (customer text primary key, url text, secrets text[], enabled boolean)`. */
export function openWebhooks(pool: pg.Pool, allowAddresses: string[] = []) {
  const outbox = createOutbox({ client: fromPg(pool) })
  const publisher = httpPublisher({
    destination: ({ headers }) => headers.customer,
    async endpoint({ headers }) {
      const select = 'select url, secrets from endpoints where customer = $1 and enabled'
      return (await pool.query<HttpEndpoint>(select, [headers.customer])).rows[0]
    },
    allowAddresses,
  })
  const onFailed: RelayOptions['onFailed'] = async ({ eventId }, cause) => {
    console.error(`Webhook ${eventId} failed: ${String(cause)}`)
    const { status, destination, url } = cause as { status?: number; destination?: string; url?: string }
    // The customer may have entered another URL since.
    const disable = 'update endpoints set enabled = false where customer = $1 and url = $2'
    if (status === 410) await pool.query(disable, [destination, url])
  }
  return { outbox, relay: outbox.relay({ publisher, group: 'webhooks', topics: ['webhooks'], onFailed }) }
}
