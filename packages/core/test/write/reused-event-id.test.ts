import pg from 'pg'
import { afterAll, expect, it } from 'vitest'
import { createOutbox, fromPg } from '../../src/index.ts'
import { freshOutbox } from '../support/fresh-outbox.ts'

const pool = new pg.Pool({ connectionString: await freshOutbox() })
const outbox = createOutbox({ client: fromPg(pool) })
afterAll(() => outbox.close().then(() => pool.end()))

const paid = () => ({ topic: 'orders', key: 7, type: 'order.paid', payload: { id: 7 }, eventId: crypto.randomUUID() })

it.each(['order.shipped', undefined])(
  'an event of the type %s with the id of a payment is a conflict',
  async (type) => {
    const { type: first, ...event } = paid()
    const request = outbox.transaction(async (tx) => {
      await outbox.enqueue(tx, { ...event, type: first })
      await outbox.enqueue(tx, { ...event, ...(type && { type }) })
    })
    await expect(request).rejects.toMatchObject({ code: 'EVENT_ID_CONFLICT' })
  },
)

it('two types that share an id in one call are a conflict', async () => {
  const event = paid()
  const request = outbox.transaction((tx) => outbox.enqueue(tx, [event, { ...event, type: 'order.shipped' }]))
  await expect(request).rejects.toMatchObject({ code: 'EVENT_ID_CONFLICT' })
})

it("the same type is a duplicate, and so is a renamed type with onDuplicate: 'ignore'", async () => {
  const event = paid()
  const results = await outbox.transaction(async (tx) => [
    await outbox.enqueue(tx, event),
    await outbox.enqueue(tx, event),
    await outbox.enqueue(tx, { ...event, type: 'order.settled' }, { onDuplicate: 'ignore' }),
  ])
  expect(results.map(({ duplicate }) => duplicate)).toEqual([false, true, true])
})

it('a call with many taken ids names ten of them, and lists all among its problems', async () => {
  const events = Array.from({ length: 500 }, paid)
  await outbox.transaction((tx) => outbox.enqueue(tx, events))
  const others = events.map((event) => ({ ...event, payload: 2 }))
  const refusal = outbox.transaction((tx) => outbox.enqueue(tx, others))
  await expect(refusal).rejects.toThrow('and 490 more')
  await expect(refusal).rejects.toHaveProperty('problems.length', 500)
})
