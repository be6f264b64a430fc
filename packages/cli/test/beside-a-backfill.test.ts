import { createOutbox, fromPg } from '@inorder/core'
import { expect, it, onTestFinished } from 'vitest'
import type { ConsumerHandler } from '../../core/src/entries/consumer.ts'
import { rewriteLockSql, type Tx } from '../../core/test/support/consumer-fixture.ts'
import { backfillEnds, reset, rowsOf, write } from './backfill-ends.ts'

it('a backfill from a query is refused while an outbox has events of a topic that no relay has sent yet', async () => {
  const { shop, send, start, backfill, effects } = await backfillEnds()
  await send('x1', { topic: `'other'` })
  await shop.insert(1, { key: `'a'`, type: `'placed'`, payload: `'a1'` })
  await start()
  const { code, stderr } = await backfill('--query', rowsOf('a1'))
  expect(stderr).toContain('no relay of this version has sent that topic yet')
  expect([code, await effects()]).toEqual([2, ''])
  const withoutQuery = await backfill()
  expect(withoutQuery.code, withoutQuery.stderr).toBe(0)
})

it('no advice offers to requeue an event that a backfill may have applied already', async () => {
  const { send, start, backfill, cli, effects } = await backfillEnds()
  await send('a1 b1')
  const replica = await start()
  expect((await backfill('--query', rowsOf('a1 b1'))).code).toBe(0)
  await replica.deliver('a1 b1', { origin: undefined })
  const advice = (await cli('status')).stdout + (await cli('why', '--key', 'a')).stdout
  expect(advice).not.toContain('cli requeue')
  expect(advice).toContain("--error 'older than a backfill'")
  expect((await cli('discard', '--error', 'older than a backfill', '--yes')).stdout).toContain('2 events')
  expect(await effects()).toBe('a1 b1')
})

it('a replay of the copies of a rebuild enqueues their follow-up events again', async () => {
  const { send, start, backfill, billing, cli } = await backfillEnds()
  const next = createOutbox({ client: fromPg(billing.pool) })
  await next.migrate()
  const placed: ConsumerHandler<Tx> = async (event, context) => {
    await write(event, context)
    await next.enqueue(context.tx, { topic: 'bonuses', key: event.key, payload: 1 })
  }
  const followUps = async (): Promise<unknown> => (await billing.pool.query('select from outbox.events')).rowCount
  await send('a1')
  const replica = await start({ handlers: { placed }, startAt: 'oldest' })
  await replica.deliver('a1')
  expect((await backfill(...reset)).code).toBe(0)
  await replica.drain()
  expect(await followUps()).toBe(1)
  expect((await cli('replay', '--topic', 'orders', '--key', 'a', '--yes')).code).toBe(0)
  await replica.drain()
  expect(await followUps()).toBe(2)
})

it('resume does not end a wait that version 0.12 has stored as a pause', async () => {
  const { billing, cli } = await backfillEnds()
  await billing.pool.query(
    `insert into inbox_billing.holds (topic, reason, held_by) values ('orders', 'backfill', 'Inorder')`,
  )
  expect((await cli('resume', '--topic', 'orders', '--yes')).code).toBe(1)
  expect((await billing.pool.query('select from inbox_billing.holds')).rowCount).toBe(1)
})

it('status names a running backfill or replay as the cause of events that do not get their turn', async () => {
  const { send, start, billing, cli } = await backfillEnds()
  await send('a1')
  const replica = await start({ startAt: 'oldest' })
  await replica.deliver('a1')
  const rewrite = await billing.pool.connect()
  onTestFinished(() => rewrite.release(true))
  await rewrite.query('begin')
  await rewrite.query(rewriteLockSql)
  await cli('pause', '--topic', 'orders', '--reason', 'a test', '--yes')
  await billing.pool.query(
    `update inbox_billing.events set status = 'pending', published_at = null, xid = pg_current_xact_id(), ready_at = now() - interval '2 minutes'`,
  )
  await rewrite.query('select from inbox_billing.events for update')
  await cli('resume', '--topic', 'orders', '--yes')
  expect((await cli('status')).stdout).toContain('A backfill or a replay is changing the inbox')
})
