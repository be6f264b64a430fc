import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { deliver } from '@inorder/core/testing'
import { client, db, invoices, pool } from './database.ts'
import { events } from './events.ts'
import { handlers } from './handlers.ts'

after(() => pool.end())

await test('an order gets its invoice', async () => {
  await db.delete(invoices)
  await deliver({ client, events, handlers }, { type: 'order.placed', payload: { id: 7, total: 10, at: new Date() } })
  assert.deepEqual(await db.select().from(invoices), [{ order: 7, total: 10 }])
})
