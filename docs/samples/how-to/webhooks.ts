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
    const { status, destination } = cause as { status?: number; destination?: string }
    if (status === 410) await pool.query('update endpoints set enabled = false where customer = $1', [destination])
  }
  return { outbox, relay: outbox.relay({ publisher, group: 'webhooks', topics: ['webhooks'], onFailed }) }
}
