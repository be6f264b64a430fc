import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createOutbox } from '@inorder/core'
import { enqueued } from '@inorder/core/testing'
import Fastify from 'fastify'
import { client, pool } from './database.ts'
import { events } from './events.ts'
import { addRoutes } from './routes.ts'

const outbox = createOutbox({ client, events })
await outbox.migrate()
after(() => outbox.close().then(() => pool.end()))

test('a new order enqueues its event', async () => {
  await pool.query('delete from outbox.events')
  const server = Fastify()
  addRoutes(server, outbox)

  const response = await server.inject({ method: 'POST', url: '/orders', body: { total: 10 } })

  const { id } = response.json<{ id: number }>()
  const [placed] = await enqueued(outbox, { type: 'order.placed', key: id })
  assert.equal(placed?.payload.total, 10)
})
