import { expect, it } from 'vitest'
import { insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'

// A test cannot set the clock of the database. A row whose times are an hour ahead is what a correction of that clock leaves behind.
const ahead = `(clock_timestamp() + interval '1 hour')`
const lastHeartbeat = `jsonb_build_object('atMs', extract(epoch from ${ahead}) * 1000)`

it.for([
  ['after a heartbeat', lastHeartbeat],
  ['before its first heartbeat', `'{}'`],
])('the keys of a relay that died %s move although the clock has gone back by an hour', async ([, state]) => {
  await using fixture = await outboxFixture()
  await fixture.pool.query(`
    insert into outbox.relays (id, relay_group, host, pid, version, renewals, started_at, expires_at, state)
      values ('dead', 'default', 'web-1', 1, '0', 1, ${ahead}, ${ahead} + interval '2 s', ${state});
    insert into outbox.slots (relay_group, slot, owner) select 'default', n, 'dead' from generate_series(0, 255) n`)
  await insertEvents(fixture.pool, 20, { key: 'n::text' })
  const { rows: before } = await fixture.pool.query<{ now: Date }>('select now()')
  await fixture.relay({ leaseMs: 3000 }).start()
  await expect.poll(() => fixture.delivered.length).toBe(20)
  // Had that relay been alive, it would have counted on its whole lease.
  const keptLease = `select from outbox.relays where id = 'dead' and expires_at > $1::timestamptz + interval '1.9 s'`
  expect((await fixture.pool.query(keptLease, [before[0]?.now])).rowCount).toBe(1)
})
