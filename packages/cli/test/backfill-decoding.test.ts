import { defineEvents } from '@inorder/core'
import { expect, it } from 'vitest'
import { z } from 'zod'
import type { ConsumerHandler } from '../../core/src/entries/consumer.ts'
import type { Tx } from '../../core/test/support/consumer-fixture.ts'
import { backfillEnds, reset } from './backfill-ends.ts'
import { stateOf } from './rebuild-ends.ts'

const schema = z.object({ total: z.int(), at: z.iso.datetime() })
const at = '2026-03-01T10:00:00Z'

/** A consumer with a schema, which has handled one order of the key `a`. */
async function withSchema() {
  const ends = await backfillEnds()
  const calls: unknown[] = []
  const placed: ConsumerHandler<Tx> = ({ key }, { tx }) => {
    calls.push(key)
    return tx.query('insert into effects (label) values ($1)', [key])
  }
  await ends.send(JSON.stringify({ total: 1, at }), { key: `'a'` })
  const events = defineEvents({ placed: { schema, key: () => 'a' } }) as never
  const replica = await ends.start({ events, handlers: { placed } })
  await ends.backfill()
  await replica.drain()
  return { ...ends, replica, calls, state: () => stateOf(ends.billing.pool, ['effects']) }
}

const query = (payload: string, rows = 2): string[] => [
  '--query',
  `select n as key, 'placed' as type, ${payload} as payload from generate_series(1, ${rows}) n`,
  ...reset,
]
const right = `json_build_object('total', n, 'at', '${at}')`

it('a query is refused if the consumer cannot decode one of its rows, and no handler runs', async () => {
  const { backfill, state, calls, replica, effects } = await withSchema()
  const before = await state()
  const mistakes: [mistake: string, flags: string[], reason: RegExp][] = [
    ['a typo', query(right.replace('total', 'totl')), /with the key 1\..*payload\/total/],
    ['a cast to text', query(`${right}::text`), /expected object, received string/],
    ['a time with an offset', query(right.replace(`'${at}'`, 'now()')), /payload\/at/],
    ['one null', query(right.replace(' n,', ' nullif(n, 2917),'), 3000), /with the key 2917\..*payload\/total/],
  ]
  for (const [mistake, flags, reason] of mistakes) {
    const { code, stderr } = await backfill(...flags)
    expect([code, stderr, await state()], mistake).toEqual([2, expect.stringMatching(reason), before])
  }
  expect(calls).toEqual(['a'])
  expect((await backfill(...query(right))).code).toBe(0)
  await replica.drain()
  expect(await effects()).toBe('1 2')
})

it('a preview names the field that the consumer cannot decode, and leaves no row in the inbox', async () => {
  const { cli, state } = await withSchema()
  const before = await state()
  const preview = (payload: string) => cli('backfill', '--topic', 'orders', '--dry-run', ...query(payload))
  const { code, stderr } = await preview(right.replace('total', 'totl'))
  expect([code, stderr]).toEqual([2, expect.stringContaining('payload/total')])
  expect([(await preview(right)).code, await state()]).toEqual([0, before])
})

it('an event of the outbox that is older than the schema is refused, until an operator has discarded it', async () => {
  const { send, replica, backfill, state, effects } = await withSchema()
  await send('{"total":2}', { key: `'b'` })
  await replica.deliver('{"total":2}')
  const before = await state()
  const { code, stderr } = await backfill(...reset)
  const reason = /with the key b\..*payload\/at.*Correct the consumer's definitions/s
  expect([code, stderr, await state()]).toEqual([2, expect.stringMatching(reason), before])
  await replica.operator({ actor: 'jane' }).discard({ topic: 'orders', status: 'held' })
  expect((await backfill(...reset)).code).toBe(0)
  await replica.drain()
  expect(await effects()).toBe('a')
})

it('a backfill is refused while a replica of version 0.12 runs, which cannot check the copies', async () => {
  const { billing, backfill } = await withSchema()
  // The heartbeats of version 0.12 lack this field.
  await billing.pool.query(`create function older() returns trigger language plpgsql as
      $$ begin new.state = new.state #- '{handlers,decidesStart}'; return new; end $$;
    create trigger older before update on inbox_billing.relays for each row execute function older();
    update inbox_billing.relays set state = state`)
  const { code, stderr } = await backfill(...reset)
  expect([code, stderr]).toEqual([2, expect.stringContaining('A replica of version 0.12 is running')])
})

it('the check leaves no origin of its own in status', async () => {
  const { stdout } = await (await withSchema()).cli('status')
  expect(stdout).toMatch(/^(?!.*inorder\.unreadable).*orders: \d+@/s)
})
