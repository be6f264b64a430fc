import { randomBytes } from 'node:crypto'
import { createOutbox, fromPg } from '@inorder/core'
import { type HttpEndpoint, httpPublisher } from '@inorder/relay-http'
import pg from 'pg'
import { type Receiver, startReceiver } from './receiver.ts'
import { setting } from './settings.ts'

const pool = new pg.Pool({ connectionString: setting('DATABASE_URL') })
const outbox = createOutbox({ client: fromPg(pool) })
await outbox.migrate()

// Each customer has a server and a secret.
const customers = ['ann', 'ben', 'cem']
const endpoints = new Map<string, HttpEndpoint>()
const receivers = new Map<string, Receiver>()
for (const customer of customers) {
  const secrets = `whsec_${randomBytes(24).toString('base64')}`
  const receiver = await startReceiver(secrets)
  receivers.set(customer, receiver)
  endpoints.set(customer, { url: receiver.url, secrets })
}

// The customer is the key, so a slow or failing server delays only its own events.
for (let number = 1; number <= 10; number++) {
  const events = customers.map((customer) => ({ topic: 'webhooks', key: customer, payload: { number } }))
  await outbox.transaction((tx) => outbox.enqueue(tx, events))
}

const publisher = httpPublisher({
  destination: ({ key }) => key,
  // Your application would query its table of customers here.
  endpoint: async ({ key }) => endpoints.get(key ?? ''),
  // Without it only public addresses are allowed, so that no customer reaches your own servers.
  allowAddresses: ['127.0.0.1'],
})
const relay = outbox.relay({
  publisher,
  group: 'webhooks',
  topics: ['webhooks'],
  onSignal(signal) {
    if (signal.kind === 'breaker' && signal.open)
      console.log(`The events of ${signal.destination} wait for its server.`)
  },
})
// A service calls `start` instead, and publishes until it stops.
await relay.drain()

for (const [customer, { accepted, close }] of receivers) {
  console.log(`${customer} accepted ${accepted.join(' ')}`)
  close()
}
await outbox.close()
await pool.end()
