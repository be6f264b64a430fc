import { startProxy, startStandby } from '@inorder/harness'
import type { Preset } from '../preset.ts'
import type { Evidence } from '../evidence.ts'
import { wallTime } from '../faults.ts'
import { type Fixture, serverSettings } from '../fixture.ts'
import { lasting } from '../tempo.ts'

/** How many events the standby does not have when it is promoted. */
const lag = 500
/** A lease outlives the lag, so that relays continue with the slots that the new server remembers. */
const busy = { hands: 8, pauseMs: 15, leaseMs: 10_000 } as const

/**
 * The primary dies, and a standby replaces it that is behind: the last transactions are lost, rows that relays had settled
 * are pending again, and new events get ids that other events had.
 */
export const failover: Preset = {
  name: 'failover',
  about: `a standby is promoted that is about ${lag} events behind, at an address that moves`,
  fixture: { ...busy, route: 'proxy' },
  injectFaults: failOverAgainAndAgain,
  check: findNoReuse,
}

/** The same behind a pooler, so that relays and writers keep their connections and notice nothing. */
export const failoverPooler: Preset = {
  name: 'failover-pooler',
  about: 'the same behind PgBouncer in transaction mode, which keeps the connections of relays and writers',
  fixture: { ...busy, route: 'pooler' },
  injectFaults: failOverAgainAndAgain,
  check: findNoReuse,
}

/** A failover reuses ids, a restart does not. Without reused ids this campaign proves nothing. */
function findNoReuse({ faults }: Evidence): string[] {
  return faults.some(({ kind }) => kind === 'ids reused') ? [] : ['no id was used twice']
}

async function failOverAgainAndAgain(fixture: Fixture, until: AbortSignal): Promise<void> {
  do await failOver(fixture)
  while (await lasting(1000 + fixture.random.below(2000), until))
}

/** In steps, because one bulk transaction that the standby already has may be reported late, and is larger than the lag. */
async function fallBehind({ writers }: Fixture): Promise<void> {
  const step = 10
  for (let events = 0; events < lag; events += step) await writers.written(step)
}

export async function failOver(fixture: Fixture): Promise<void> {
  const { postgres, relays, writers, random, faults, say } = fixture
  await using wal = await startProxy(postgres.port)
  const standby = await startStandby(postgres, { via: wal.port, settings: serverSettings })
  say('a standby follows')
  await writers.written(lag)

  const cutAt = wallTime()
  wal.refuse(true)
  wal.reset()
  // A relay leaves. The new server will not know that others own its slots since then.
  const leaver = relays.names.length > 1 ? random.pick(relays.names) : undefined
  await Promise.all([fallBehind(fixture), leaver === undefined ? undefined : relays.stop(leaver)])
  const { rows } = await fixture.db.query<{ id: string; at: string }>(
    'select max(id) id, now()::text at from outbox.events',
  )
  const [last] = rows
  const over = faults.begin('failover')
  say(`PostgreSQL dies, and the standby is promoted without the last ${lag} events`)
  await postgres.kill()
  await standby.promote()
  fixture.promoted(standby, cutAt)
  over()
  // Long enough for the ids to be reused.
  await Promise.all([writers.written(lag), leaver === undefined ? undefined : relays.start()])
  // The table is asked, because an event may get another id at its commit than the id that `enqueue` returned.
  const reused = await fixture.db.query('select from outbox.events where id <= $1 and created_at > $2 limit 1', [
    last?.id,
    last?.at,
  ])
  if (reused.rowCount === 1) faults.strike('ids reused')
}
