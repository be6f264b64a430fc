import { outbox, pool } from './outbox.ts'

const id = process.argv[2] ?? 'order-1'
await outbox.transaction(async (tx) => {
  await tx.query('insert into orders values ($1)', [id])
  await outbox.enqueue(tx, [
    { topic: 'orders', payload: { id, step: 'placed' } },
    { topic: 'orders', payload: { id, step: 'paid' } },
  ])
})
await outbox.close()
await pool.end()
