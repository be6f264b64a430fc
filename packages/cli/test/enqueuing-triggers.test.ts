import { createOutbox, fromPg } from '@inorder/core'
import { expect, it } from 'vitest'
import { backfillEnds, reset } from './backfill-ends.ts'

/** A consumer that has handled `a1`, and whose table has a trigger with this statement. */
async function withTrigger(statement: string) {
  const { send, start, backfill, effects, billing } = await backfillEnds()
  const { pool } = billing
  await createOutbox({ client: fromPg(pool) }).migrate()
  await pool.query(`create function announce() returns trigger language plpgsql as $$ begin ${statement}; return null; end $$;
    create trigger announce after insert on effects for each row execute function announce()`)
  await send('a1')
  const replica = await start()
  await replica.deliver('a1')
  await send('b1')
  return {
    pool,
    rebuild: async () => {
      const { code, stderr } = await backfill(...reset)
      await replica.drain()
      const { rows } = await pool.query<{ key: string }>('select key from outbox.events order by key')
      return { code, stderr, effects: await effects(), announced: rows.map(({ key }) => key).join(' ') }
    },
  }
}

const rebuilt = { code: 0, effects: 'a1 b1', announced: 'a1 b1' }
const refused = { code: 2, effects: 'a1', announced: 'a1' }
const callOfEnqueue = `perform outbox.enqueue('receipts', new.label, '1'::jsonb)`

it('a trigger that calls the function enqueue announces only what has never taken effect', async () => {
  const { rebuild } = await withTrigger(callOfEnqueue)
  expect(await rebuild()).toMatchObject(rebuilt)
})

it('a trigger with a plain insert into an outbox is refused, until it has the printed condition', async () => {
  const { rebuild, pool } = await withTrigger(
    `insert into outbox.events (topic, key, payload) values ('receipts', new.label, '1')`,
  )
  const first = await rebuild()
  expect(first).toMatchObject(refused)
  const condition = /when \(.*\)/.exec(first.stderr)?.[0] ?? ''
  await pool.query(
    `create or replace trigger announce after insert on effects for each row ${condition} execute function announce()`,
  )
  expect(await rebuild()).toMatchObject(rebuilt)
})

it('a trigger that calls the function enqueue of an outbox without the migration is refused', async () => {
  const { rebuild, pool } = await withTrigger(callOfEnqueue)
  const definitions = `select pg_get_functiondef(oid) sql from pg_proc where pronamespace = 'outbox'::regnamespace and proname = 'enqueue'`
  for (const { sql } of (await pool.query<{ sql: string }>(definitions)).rows)
    await pool.query(sql.replace(/if current_setting\('inorder\.backfill'.*?end if;/s, ''))
  expect(await rebuild()).toMatchObject(refused)
})

it('the function cancel leaves a scheduled event alone while a transaction repeats the past', async () => {
  const { pool } = (await backfillEnds()).billing
  const outbox = createOutbox({ client: fromPg(pool) })
  await outbox.migrate()
  const eventId = crypto.randomUUID()
  const reminder = { eventId, topic: 'reminders', key: 'a', payload: 1, delayMs: 60_000 }
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, reminder))
  const cancel = (mark: string) =>
    outbox.transaction(pool, async (tx) => {
      await tx.query(`select set_config('inorder.backfill', $1, true)`, [mark])
      return (await tx.query<{ cancel: boolean }>('select outbox.cancel($1)', [eventId])).rows[0]?.cancel
    })
  expect([await cancel('again'), await cancel('')]).toEqual([false, true])
})
