import { randomBytes } from 'node:crypto'
import { createOutbox, fromPg } from '@inorder/core'
import { type HttpEndpoint, httpPublisher } from '@inorder/relay-http'
import { openPool } from './copied/pool.ts'
import { firstUse, oneLine, setting } from './copied/settings.ts'
import { startReceiver } from './receiver.ts'

const customers = ['ann', 'ben', 'cem']
const numbers = Array.from({ length: 10 }, (_, number) => number)

/** Resolves with whether each customer got every event once, in order. */
async function run(): Promise<boolean> {
  const pool = openPool(setting('DATABASE_URL'), 10)
  const outbox = createOutbox({ client: fromPg(pool) })
  const endpoints = new Map<string, HttpEndpoint>()
  const receivers = await Promise.all(
    customers.map(async (customer) => {
      const secrets = `whsec_${randomBytes(24).toString('base64')}`
      const receiver = await startReceiver(secrets)
      endpoints.set(customer, { url: receiver.url, secrets })
      return receiver
    }),
  )
  try {
    await firstUse('DATABASE_URL', outbox.migrate())
    console.log(
      `${customers.length} customers get ${numbers.length} events each, and their servers fail now and then …`,
    )
    for (const number of numbers)
      await outbox.transaction(pool, (tx) =>
        outbox.enqueue(
          tx,
          customers.map((customer) => ({ topic: 'webhooks', key: customer, payload: { number } })),
        ),
      )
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
    await relay.drain()
    const proven = receivers.every(({ accepted }) => accepted.join() === numbers.join())
    console.log(`Accepted: ${receivers.reduce((sum, { accepted }) => sum + accepted.length, 0)}.`)
    console.log(proven ? 'Proven: nothing is missing, every key is in order.' : 'NOT proven, see above.')
    return proven
  } finally {
    for (const receiver of receivers) receiver.close()
    await outbox.close()
    await pool.end()
  }
}

try {
  process.exitCode = (await run()) ? 0 : 1
} catch (error) {
  console.error(oneLine(error))
  process.exitCode = 1
}
