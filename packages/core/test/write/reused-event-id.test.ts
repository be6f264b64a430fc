import pg from 'pg'
import { afterAll, expect, it } from 'vitest'
import { createOutbox, fromPg } from '../../src/index.ts'
import { freshOutbox } from '../support/fresh-outbox.ts'

const pool = new pg.Pool({ connectionString: await freshOutbox() })
afterAll(() => pool.end())

/** Enqueues a payment, and then an event of this type with the same id and payload. Returns the warnings. */
async function warningsOfRepeat(type: string, role = 'none'): Promise<string[]> {
  const warnings: string[] = []
  const logger = { ...console, warn: (...line: unknown[]) => warnings.push(JSON.stringify(line)) }
  const outbox = createOutbox({ client: fromPg(pool), logger })
  const event = { topic: 'orders', key: 7, type: 'order.paid', payload: { id: 7 }, eventId: crypto.randomUUID() }
  await outbox.transaction(async (tx) => {
    await tx.query(`set local role ${role}`)
    await outbox.enqueue(tx, event)
    expect(await outbox.enqueue(tx, { ...event, type })).toMatchObject({ duplicate: true })
  })
  await outbox.close()
  return warnings
}

it('a duplicate is logged only if it has another type than the stored event', async () => {
  expect(await warningsOfRepeat('order.paid')).toEqual([])
  expect(await warningsOfRepeat('order.refunded')).toEqual([expect.stringMatching(/order\.refunded.*order\.paid/)])
})

it('a writer that may not read the types can still repeat an event', async () => {
  const role = `writer_${crypto.randomUUID().slice(0, 8)}`
  await pool.query(`create role ${role}; grant usage on schema outbox to ${role}; grant select on outbox.settings to ${role};
    grant insert, select (id, event_id, topic, key, payload) on outbox.events to ${role}`)
  expect(await warningsOfRepeat('order.paid', role)).toEqual([])
})
