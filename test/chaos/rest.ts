import { setTimeout as delay } from 'node:timers/promises'
import type pg from 'pg'
import type { Fixture } from './fixture.ts'
import { none } from './judge.ts'
import type { Look } from './relay-messages.ts'

/** How long relays may take to divide the slots again after the last fault: a lease and several renewals. */
const restTimeoutMs = 20_000
/** How much a relay's heap may grow during a campaign, for caches and compiled code. */
const growthBytes = 24 * 1024 * 1024

/**
 * Resolves when every event is published or failed, or when none was for `standstillMs`: a backlog of one key is published
 * one answer after another, and may take its time.
 */
export async function untilPublished(db: pg.Pool, standstillMs: number, signal: AbortSignal): Promise<void> {
  let least = Infinity
  let deadline = 0
  for (;;) {
    const { rows } = await db.query<{ left: number }>(
      `select count(*)::int "left" from outbox.events where status not in ('published', 'failed')`,
    )
    const left = rows[0]?.left ?? 0
    if (left < least) deadline = performance.now() + standstillMs
    least = Math.min(least, left)
    if (left === 0 || performance.now() > deadline) return
    await delay(50, undefined, { signal })
  }
}

/**
 * What is wrong when nothing is left to do: a key in flight, slots that are unevenly owned, a lock, a transaction, a heap
 * that has grown.
 */
export async function findLeftovers(fixture: Fixture, firstHeaps: ReadonlyMap<string, number>): Promise<string[]> {
  const deadline = performance.now() + restTimeoutMs
  for (;;) {
    const looks = await fixture.relays.look()
    const busy = [...looks].filter(([, { lanes, events, leaseHolds }]) => lanes > 0 || events > 0 || !leaseHolds)
    const found = [
      ...unevenSlots(looks),
      ...none(
        'relays with events in flight or without their lease',
        busy.map(([name, look]) => `${name} ${JSON.stringify(look)}`),
      ),
      ...none('locks and transactions', await openLocks(fixture)),
    ]
    if (found.length === 0 || performance.now() > deadline) return [...found, ...grown(looks, firstHeaps)]
    await delay(50)
  }
}

/** All 256 have an owner, and no relay has two more than another. */
export function unevenSlots(looks: ReadonlyMap<string, Look>): string[] {
  const slots = [...looks.values()].map((look) => look.slots)
  if (slots.length === 0) return []
  const sum = slots.reduce((total, count) => total + count, 0)
  if (sum === 256 && Math.max(...slots) - Math.min(...slots) <= 1) return []
  return [`slots unevenly owned: ${[...looks].map(([name, look]) => `${name} ${look.slots}`).join(', ')}`]
}

/** The server cannot learn that a writer has left a half-open connection. Only relays set a timeout for that. */
async function openLocks({ db, faults }: Fixture): Promise<string[]> {
  const isStranded = faults.all.some(({ kind }) => kind === 'half open')
  const { rows } = await db.query<{ found: string }>(
    `select 'advisory lock of ' || pid found from pg_locks where locktype = 'advisory'
union all select application_name || ' ' || state || ': ' || left(query, 60) from pg_stat_activity
where state like 'idle in transaction%' and pid <> pg_backend_pid()`,
  )
  return rows.map(({ found }) => found).filter((found) => !(isStranded && found.startsWith('writer-')))
}

function grown(looks: ReadonlyMap<string, Look>, first: ReadonlyMap<string, number>): string[] {
  return none(
    'relays whose heap has grown',
    [...looks].flatMap(([name, { heap }]) => {
      const growth = heap - (first.get(name) ?? heap)
      return growth > growthBytes ? [`${name} by ${Math.round(growth / 1024 / 1024)} MiB`] : []
    }),
  )
}
