import { fromPg, type Receiver } from '@inorder/core'
import { createConsumer, permanent } from '@inorder/core/consumer'
import type pg from 'pg'

export function openConsumer(pool: pg.Pool, receiver: Receiver) {
  return createConsumer({
    name: 'billing',
    client: fromPg(pool),
    receiver,
    handlers: {
      async 'order.placed'({ key, type }, { tx }) {
        if (key === null) throw permanent(new Error('The event names no order'))
        await tx.query('insert into invoices (order_id, about) values ($1, $2)', [key, type])
      },
    },
  })
}
