import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { deliver } from '@inorder/core/testing'
import { client, db, invoices, pool } from './database.ts'
import { events } from './events.ts'
import { handlers } from './handlers.ts'

after(() => pool.end())

test('a payment marks the invoice of its order as paid', async () => {
  await db.delete(invoices)
  const billing = { client, events, handlers }

  await deliver(billing, { type: 'order.placed', payload: { id: 7, total: 10 } })
  await deliver(billing, { type: 'order.paid', payload: { id: 7 } })

  const rows = await db.select().from(invoices)
  assert.deepEqual(rows, [{ orderId: 7, total: 10, paid: true }])
})

test('the handlers write only through tx', async () => {
  await db.delete(invoices)
  await db.insert(invoices).values({ orderId: 7, total: 10 })
  const before = await db.select().from(invoices)
  const billing = { client, events, handlers }

  await deliver(billing, { type: 'order.placed', payload: { id: 8, total: 10 } }, { rollBack: true })
  await deliver(billing, { type: 'order.paid', payload: { id: 7 } }, { rollBack: true })

  assert.deepEqual(await db.select().from(invoices), before)
})
