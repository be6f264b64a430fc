import { outbox, pool } from './outbox.ts'

const id = process.argv[2] ?? 'order-1'

await outbox.transaction(async (tx) => {
  await tx.query('insert into orders (id, status) values ($1, $2)', [id, 'placed'])
  await outbox.enqueue(tx, [
    { topic: 'orders', key: id, type: 'order.placed', payload: { total: 10 } },
    { topic: 'orders', key: id, type: 'order.paid', payload: { total: 10 } },
  ])
})
console.log(`${id} is placed, and so are its events.`)

await outbox.close()
await pool.end()
