import { createOutbox, fromPg } from '@inorder/core'
import { handlerPublisher } from '@inorder/core/handlers'
import { relayMany } from '@inorder/core/many'
import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { expect, test } from 'vitest'

test('relayMany gives each tenant its own origin, which stays the same after an idle time', async () => {
  await using disposal = new AsyncDisposableStack()
  const pool = disposal.adopt(new pg.Pool({ connectionString: await freshDatabase() }), (each) => each.end())
  const tenants = ['acme', 'globex'].map((schema) => ({ client: fromPg(pool), schema }))
  const outboxes = tenants.map((tenant) => disposal.use(createOutbox(tenant)))
  for (const outbox of outboxes) await outbox.migrate()
  const origins: unknown[] = []
  const publisher = handlerPublisher({ orders: ({ origin }) => origins.push(origin) })
  const relays = disposal.use(relayMany({ outboxes: tenants, publisher, idleMs: 100 }))
  await relays.start()

  for (const [index, outbox] of [...outboxes, ...outboxes].entries()) {
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'a', payload: {} }))
    await expect.poll(() => [origins.length, relays.health().relays]).toEqual([index + 1, {}])
  }
  expect(new Set(origins).size).toBe(2)
  expect(origins.slice(2)).toEqual(origins.slice(0, 2))
})
