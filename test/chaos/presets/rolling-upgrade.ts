import { createOutbox, fromPg, OutboxError } from '@inorder/core'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import pg from 'pg'
import type { Preset } from '../preset.ts'
import type { Fixture } from '../fixture.ts'
import { lasting } from '../tempo.ts'

// What the next release may add: columns with a default, indexes, tables, a step in the list. Never less.
const nextReleaseSql = `
alter table outbox.events add column next_release text not null default 'unused';
create index by_next_release on outbox.events (next_release) where next_release <> 'unused';
create table outbox.next_release (id bigint primary key);
insert into outbox.migrations (name) values ('9999-next-release');
update outbox.settings set version = version + 1;`

/** The schema is one release ahead of the relays and writers, which continue and then restart one at a time. */
export const rollingUpgrade: Preset = {
  name: 'rolling-upgrade',
  about: 'the schema moves a release ahead under relays and writers, which continue and restart',
  async injectFaults(fixture, until) {
    const { db, faults, say, writers } = fixture
    await refuseOlderSchema(fixture)
    await writers.written(50)
    say('the schema moves a release ahead')
    faults.strike('schema moved ahead')
    await db.query(nextReleaseSql)
    await writers.written(50)
    do await restartEach(fixture)
    while (await lasting(500, until))
  },
}

/** Stops or kills each relay and starts another one in its place. */
export async function restartEach({ relays, faults, random }: Fixture): Promise<void> {
  for (const name of relays.names) {
    if (random.chance(0.5)) await relays.stop(name)
    else await relays.kill(name)
    await relays.start()
    faults.strike('relay restarted')
  }
}

/** A relay that needs a step which the schema does not have must not start, and must say which one. */
async function refuseOlderSchema({ postgres, unexpected, faults }: Fixture): Promise<void> {
  const pool = new pg.Pool({ connectionString: await postgres.createDatabase('older'), max: 8 })
  const outbox = createOutbox({ client: fromPg(pool) })
  await outbox.migrate()
  const missing = '0007-one-check'
  await pool.query('delete from outbox.migrations where name = $1', [missing])
  faults.strike('schema behind')
  const refusal = await outbox
    .relay({ publisher: memoryPublisher(memoryBroker()) })
    .start()
    .catch((error: unknown) => error)
  const said = refusal instanceof OutboxError && refusal.code === 'SCHEMA_BEHIND' && refusal.message.includes(missing)
  if (!said) unexpected.push(`a relay that needs ${missing} met a schema without it: ${String(refusal)}`)
  await outbox.close()
  await pool.end()
}
