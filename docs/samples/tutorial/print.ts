import { handlerPublisher } from '@inorder/core/handlers'
import { events, outbox, pool } from './outbox.ts'

const publisher = handlerPublisher({ orders: ({ payload }) => console.log(payload.id, payload.step) }, { events })
await outbox.relay({ publisher }).drain()
await outbox.close()
await pool.end()
