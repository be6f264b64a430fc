import { fromPg, type Receiver } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import type pg from 'pg'

/** The code under test. It writes an invoice for each order. */
export function createBilling(pool: pg.Pool, receiver: Receiver, name = 'billing') {
  return createConsumer({
    name,
    client: fromPg(pool),
    receiver,
    handlers: {
      'order.placed': (event, { tx }) => tx.query('insert into invoices (order_id) values ($1)', [event.key]),
    },
  })
}
