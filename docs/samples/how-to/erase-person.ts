import { createOutbox, defineEvents, fromPg, type Receiver } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import type pg from 'pg'
import { z } from 'zod'

const events = defineEvents(
  {
    'person.registered': { schema: z.object({ id: z.int(), name: z.string() }), key: ({ id }) => id },
    'person.deleted': { schema: z.object({ id: z.int() }), key: ({ id }) => id },
  },
  { topic: 'people' },
)

export function openPeople(pool: pg.Pool) {
  const outbox = createOutbox({ client: fromPg(pool), events })

  async function deletePerson(id: number): Promise<Date> {
    return outbox.transaction(async (tx) => {
      await tx.query('delete from people where id = $1', [id])
      await outbox.enqueue(tx, { type: 'person.deleted', payload: { id } })
      const { rows } = await tx.query<{ now: Date }>('select now()')
      return rows[0]?.now as Date
    })
  }

  async function eraseHistory(id: number, deletedAt: Date): Promise<void> {
    const operator = outbox.operator({ actor: 'support' })
    // A request can begin after the deletion's transaction, and still commit before it.
    for (const period of [{ createdBefore: deletedAt }, { createdAfter: new Date(deletedAt.getTime() + 1) }]) {
      const { skipped } = await operator.erase({ topic: 'people', key: id, ...period }, { reason: 'the person asked' })
      if (skipped > 0) throw new Error(`${skipped} events are not published yet. Try again later.`)
    }
  }

  return { outbox, deletePerson, eraseHistory }
}

export function openCalendar(pool: pg.Pool, receiver: Receiver, name = 'calendar') {
  const calendar = createConsumer({
    name,
    client: fromPg(pool),
    db: pool,
    receiver,
    events,
    handlers: {
      'person.registered': async ({ payload }, { tx }) => {
        await tx.query('insert into people (id, name) values ($1, $2)', [payload.id, payload.name])
      },
      'person.deleted': async ({ payload }, { tx, signal }): Promise<void> => {
        await tx.query('delete from people where id = $1', [payload.id])
        await calendar.operator({ actor: 'calendar' }).erase({ topic: 'people', key: payload.id }, { signal })
      },
    },
  })
  return calendar
}
