import { outbox, pool } from './setup.ts'

const id = process.argv[2] ?? 'parcel-1'
await outbox.transaction(async (tx) => {
  await tx.query('insert into parcels values ($1)', [id])
  await outbox.enqueue(tx, { type: 'parcel.shipped', payload: { id } })
  await outbox.enqueue(tx, { type: 'parcel.delivered', payload: { id } })
})
console.log(`Saved ${id} with two events.`)

await outbox.close()
await pool.end()
