import { expect, it } from 'vitest'
import type { ConsumerHandler } from '../../core/src/entries/consumer.ts'
import type { Tx } from '../../core/test/support/consumer-fixture.ts'
import { backfillEnds, reset, rowsOf, write } from './backfill-ends.ts'

const anHourAgo = { created_at: `now() - interval '1 hour'` }
const deadLetter = { status: `'held'`, published_at: 'null', failed_at: 'now()', attempts: '1' }

/** The event `a1` is older than all that the inbox has, and has not reached it. The consumer has handled `b1`. */
async function withOlderEvent(columns: Record<string, string>) {
  const { send, start, backfill, billing } = await backfillEnds()
  const marks: string[] = []
  const placed: ConsumerHandler<Tx> = (event, context) => {
    marks.push(`${String(event.key)} ${event.backfill ?? 'live'}`)
    return write(event, context)
  }
  await send('a1', { ...anHourAgo, ready_at: anHourAgo.created_at, ...columns })
  await send('b1')
  const replica = await start({ handlers: { placed }, startAt: 'oldest' })
  await replica.deliver('b1')
  async function marksOf(...flags: string[]): Promise<string> {
    marks.length = 0
    expect((await backfill(...reset, ...flags)).code).toBe(0)
    await replica.drain()
    return marks.sort().join()
  }
  return { marksOf, billing }
}

it.each([
  ['is paused in the outbox', { status: `'pending'`, published_at: 'null' }, []],
  ['is a dead letter in the outbox', deadLetter, ['--query', rowsOf('a1 b1')]],
  ['has only just become due', { ready_at: `now() + interval '1 minute'` }, []],
])('an old event that %s has not taken effect before a rebuild, but has before the next', async (_, columns, flags) => {
  const { marksOf, billing } = await withOlderEvent(columns)
  expect(await marksOf(...flags)).toBe('a first,b again')
  await billing.pool.query('delete from inbox_billing.events')
  expect(await marksOf(...flags)).toBe('a again,b again')
})

it('an old event that was published long ago may have taken effect', async () => {
  expect(await (await withOlderEvent({})).marksOf()).toBe('a again,b again')
})

it('an unsent event has not taken effect just because an earlier backfill of another outbox covers its row id', async () => {
  const { marksOf, billing } = await withOlderEvent({ status: `'pending'`, published_at: 'null' })
  await billing.pool.query(`insert into inbox_billing.covered (topic, origin, first_id, last_id, cut_at)
    values ('orders', '7@1767312379536123', 0, 1000, now())`)
  expect(await marksOf()).toBe('a first,b again')
})
