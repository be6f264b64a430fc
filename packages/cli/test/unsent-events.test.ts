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
  ['has only just been published', {}, []],
  ['the broker has not delivered for an hour', { published_at: anHourAgo.created_at }, []],
])('an old event that %s has not taken effect before a rebuild, but has before the next', async (_, columns, flags) => {
  const { marksOf, billing } = await withOlderEvent(columns)
  expect(await marksOf(...flags)).toBe('a first,b again')
  await billing.pool.query('delete from inbox_billing.events')
  expect(await marksOf(...flags)).toBe('a again,b again')
})

const minutesAgo = (minutes: number): string => `now() - interval '${String(minutes)} minutes'`

const start = minutesAgo(30)
it.each([
  ['has begun to read at a time', 'time', 'again'],
  ['has begun at the oldest message, and skips those before a time', 'oldest', 'again'],
  ['has taken over a queue, which may still have the event', 'position', 'first'],
])(
  'if a consumer %s (%s), an absent event from before its start is %s, and a later one is first',
  async (_, began, before) => {
    for (const [published_at, mark] of [
      [minutesAgo(40), before],
      [minutesAgo(20), 'first'],
    ] as const) {
      const { marksOf, billing } = await withOlderEvent({ published_at })
      await billing.pool.query(`insert into inbox_billing.sources values ('any', 'orders', '${began}', ${began === 'oldest' ? 'null' : start});
      update inbox_billing.starts set skips_before = ${began === 'time' ? 'null' : start}`)
      expect(await marksOf()).toBe(`a ${mark},b again`)
    }
  },
)

it.each([
  ['was published before that', { published_at: minutesAgo(40) }, 'again'],
  ['was marked as published a moment after that', { published_at: minutesAgo(29.9) }, 'again'],
  ['was delayed, and published before that', { ready_at: minutesAgo(41), published_at: minutesAgo(40) }, 'again'],
  ['was published ten minutes after that', { published_at: minutesAgo(20) }, 'first'],
  ['has only just been published', {}, 'first'],
  ['was created after every purged event', { created_at: minutesAgo(45), published_at: minutesAgo(40) }, 'first'],
])(
  'if the inbox has purged what it handled half an hour ago, an absent event that %s is marked accordingly',
  async (_, columns, mark) => {
    const { marksOf, billing } = await withOlderEvent(columns)
    await billing.pool.query(`insert into inbox_billing.purged_topics values ('orders', ${minutesAgo(50)}, ${minutesAgo(30)});
    update inbox_billing.events set created_at = ${minutesAgo(49)}`)
    expect(await marksOf()).toBe(`a ${mark},b again`)
  },
)

it('an unsent event has not taken effect just because an earlier backfill of another outbox covers its row id', async () => {
  const { marksOf, billing } = await withOlderEvent({ status: `'pending'`, published_at: 'null' })
  await billing.pool.query(`insert into inbox_billing.covered (topic, origin, first_id, last_id, cut_at)
    values ('orders', '7@1767312379536123', 0, 1000, now())`)
  expect(await marksOf()).toBe('a first,b again')
})
