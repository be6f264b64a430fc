import { setTimeout as delay } from 'node:timers/promises'
import type pg from 'pg'
import { readBookings } from './business-rows.ts'
import type { Placed } from './causal-order.ts'
import type { Fixture } from './fixture.ts'
import type { Program } from './program.ts'

/** How a campaign with consumers waits. `unexpected` has the steps that failed. */
export function createSteps(standstillMs: number, { say, signal }: Program) {
  const unexpected: string[] = []

  /** Resolves when `left` is 0. Rejects when it has not fallen for `standstillMs`. */
  async function until(what: string, left: () => Promise<number>, ended = signal, counted = 'events'): Promise<void> {
    for (let least = Infinity, deadline = 0; ; await delay(200, 0, { signal: ended })) {
      const now = await left()
      if (now <= 0) return
      if (now < least) deadline = performance.now() + standstillMs
      least = Math.min(least, now)
      if (performance.now() > deadline)
        throw new Error(`${now} ${counted} were still not ${what} after ${standstillMs} ms`)
    }
  }

  /** A step that fails must not hide what the judge can find. */
  async function noting(step: Promise<unknown>): Promise<void> {
    await step.catch((error: unknown) => {
      signal.throwIfAborted()
      say(String(error))
      unexpected.push(String(error))
    })
  }

  return { until, noting, unexpected }
}

/** Counts rows. `from` is a table, and may have a condition. */
export async function count(db: pg.Pool, from: string): Promise<number> {
  return Number((await db.query<{ count: string }>(`select count(*) from ${from}`)).rows[0]?.count)
}

/** A transaction has committed if the producer's database has its business row. */
export async function readCommitted({ db, writers }: Fixture): Promise<Placed[]> {
  const bookings = await readBookings(db)
  return [...writers.ledger.transactions.values()]
    .filter(({ tx }) => bookings.has(tx))
    .flatMap(({ tx, events, committedAt }) =>
      events.filter(({ withdrawn }) => !withdrawn).map((event) => ({ ...event, tx, committedAt })),
    )
}
