import { createOutbox, fromPg } from '@inorder/core'
import { backfillConsumer } from '@inorder/core/consumer'
import { expect, it } from 'vitest'
import type { ConsumerHandler } from '../../core/src/entries/consumer.ts'
import { labelOf, type Tx } from '../../core/test/support/consumer-fixture.ts'
import { backfillEnds, rowsOf, write } from './backfill-ends.ts'

const paid = { type: `'paid'` }

/** The handler of `paid` enqueues a follow-up event, and fails for the key `x`. The rows of a query have the type `placed`. */
async function payments() {
  const ends = await backfillEnds()
  const { shop, billing } = ends
  const next = createOutbox({ client: fromPg(billing.pool) })
  await next.migrate()
  const onPaid: ConsumerHandler<Tx> = async (event, context) => {
    if (event.key === 'x') throw new Error('The currency is unknown')
    await write(event, context)
    await next.enqueue(context.tx, { topic: 'receipts', key: labelOf(event), payload: 1 })
  }
  await ends.send('a1 b1')
  const replica = await ends.start({ handlers: { placed: write, paid: onPaid } })

  /** Starts a rebuild. `waits` tells whether it has begun to wait for the handlers, or has ended without that. */
  function rebuild(labels: string) {
    const waiting = Promise.withResolvers<boolean>()
    const report = backfillConsumer(
      { client: fromPg(shop.pool) },
      { client: fromPg(billing.pool), schema: 'inbox_billing' },
      {
        actor: 'jane',
        topic: 'orders',
        query: rowsOf(labels),
        reset: 'truncate effects',
        onProgress: ({ step }) => step === 'handlers' && waiting.resolve(true),
      },
    )
    return { report, waits: Promise.race([waiting.promise, report.then(() => false)]) }
  }
  async function receipts(): Promise<string> {
    await replica.drain()
    const { rows } = await billing.pool.query<{ key: string }>('select key from outbox.events order by key')
    return rows.map(({ key }) => key).join(' ')
  }
  return { ...ends, replica, rebuild, receipts }
}

/** A rebuild waits for the payment `a2`, which its snapshot has seen. The payment `b2` comes behind that snapshot. */
async function waitingRebuild() {
  const ends = await payments()
  await ends.replica.deliver('a1 b1')
  await ends.send('a2', paid)
  const { report, waits } = ends.rebuild('a2 b1')
  expect(await waits).toBe(true)
  await ends.send('b2', paid)
  return { ...ends, report }
}

it('a rebuild from a query lets an event on its way send its follow-up event, and repeats a later event behind the rows', async () => {
  const { replica, report, receipts, effects } = await waitingRebuild()
  await replica.deliver('b2')
  await replica.deliver('a2')
  expect(await report).toMatchObject({ copied: 3, repeated: 3, replaced: 0 })
  expect([await receipts(), await effects()]).toEqual(['a2 b2', 'a2 b1 b2'])
  await replica.deliver('a2 b2')
  expect([await receipts(), await effects()]).toEqual(['a2 b2', 'a2 b1 b2'])
})

it('a later event that is still unhandled follows the rows as a live event', async () => {
  const { replica, report, receipts, effects, cli } = await waitingRebuild()
  await cli('pause', '--topic', 'orders', '--key', 'b', '--reason', 'a test', '--yes')
  await replica.deliver('b2 a2')
  expect(await report).toMatchObject({ copied: 2, replaced: 0 })
  await cli('resume', '--topic', 'orders', '--key', 'b', '--yes')
  expect([await receipts(), await effects()]).toEqual(['a2 b2', 'a2 b1 b2'])
})

it('a rebuild refuses if the inbox has deleted a later event, whose effect the reset would lose', async () => {
  const { replica, report, effects, billing } = await waitingRebuild()
  await replica.deliver('b2')
  await billing.pool.query(`delete from inbox_billing.events where payload = 'b2'`)
  await Promise.all([expect(report).rejects.toThrow('retainPublishedMs'), replica.deliver('a2')])
  expect(await effects()).toBe('a1 a2 b1 b2')
})

it('a rebuild does not wait for a held key, and counts the events that its rows replace', async () => {
  const { send, replica, rebuild, receipts, effects } = await payments()
  await send('x1 x2', paid)
  await replica.deliver('a1 b1 x1')
  const { report, waits } = rebuild('a1 b1 x2')
  expect([await waits, await report]).toMatchObject([false, { replaced: 2 }])
  expect([await receipts(), await effects()]).toEqual(['', 'a1 b1 x2'])
})

it('a rebuild stops waiting for an event that never arrives, and counts it', { timeout: 60_000 }, async () => {
  const { send, replica, rebuild } = await payments()
  await replica.deliver('a1 b1')
  await send('a2', paid)
  const { report, waits } = rebuild('a2 b1')
  expect([await waits, await report]).toMatchObject([true, { replaced: 1 }])
})

it('a first backfill does not wait for events on their way', async () => {
  const { rebuild } = await payments()
  expect(await rebuild('a1 b1').waits).toBe(false)
})
