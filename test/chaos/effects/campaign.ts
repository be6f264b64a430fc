import { setMaxListeners } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { createOutbox, fromPg } from '@inorder/core'
import { startPostgres } from '@inorder/harness'
import pg from 'pg'
import { readBookings } from '../business-rows.ts'
import type { Placed } from '../causal-order.ts'
import { defaultFixture, type FixtureOptions } from '../fixture-options.ts'
import { type Fixture, openFixture, serverSettings } from '../fixture.ts'
import { countEach } from '../judge.ts'
import type { Program } from '../program.ts'
import { marked, writeMarked } from '../write-marked.ts'
import { type ConsumerCounts, createConsumers } from './consumers.ts'
import { breakProcesses, breakServers, type Durations, type FaultParts } from './faults.ts'
import type { EffectsEvidence } from './judge.ts'
import { consumerName, countAccounted, createTables, poisonHeader, readEffects, readUnhandled } from './tables.ts'

export interface EffectsPlan extends Durations {
  readonly broker: Exclude<FixtureOptions['broker'], 'memory'>
  /** Relays and consumers meet all their faults again until the writers have committed this many events. */
  readonly events: number
  readonly bulkPauseMs: number
  /** How long the campaign waits without progress. Then it judges what it has. */
  readonly standstillMs: number
  readonly seed: number
}

export interface EffectsRun {
  readonly evidence: EffectsEvidence
  readonly faults: Readonly<Record<string, number>>
  readonly consumers: ConsumerCounts
  /** Crashes, and steps that did not end. */
  readonly unexpected: readonly string[]
}

export const replicas = 3
export const timing = { leaseMs: 2000, handlerTimeoutMs: 2000 } as const
/** About 200 events a second. Each event of a key is a transaction, so 4 hot keys would decide how long it takes. */
const mix = { topics: 1, keys: 500, hotKeys: 32, hands: 2, pauseMs: 60, delayed: 0, rejected: 0 } as const
/** Events that must pass each step before the next fault. */
const flowEvents = 20
const foreign = 'not an event'

/** Runs one campaign from commit to effect with its own servers, and cleans up. */
export async function runEffects(plan: EffectsPlan, { say, signal }: Program): Promise<EffectsRun> {
  const { broker, bulkPauseMs, seed, standstillMs } = plan
  await using fixture = await openFixture({ ...defaultFixture, ...mix, relays: 2, broker, bulkPauseMs }, seed, say)
  const { relays, writers, faults, realBroker, options } = fixture
  if (realBroker === undefined) throw new Error(`${broker} is not a real broker`)
  await using consumerPostgres = await startPostgres({ settings: serverSettings })
  const databaseUrl = await consumerPostgres.createDatabase('consumer')
  const db = new pg.Pool({ connectionString: databaseUrl, max: 2 })
  db.on('error', () => undefined)
  await using _db = { [Symbol.asyncDispose]: () => db.end() }
  await createTables(db)
  const orders = { databaseUrl, broker: realBroker.address, topic: marked.topic, seed, ...timing }
  await using consumers = createConsumers(orders, say)
  const unexpected: string[] = []

  /** Resolves when `left` is 0. Rejects when it has not fallen for `standstillMs`. */
  async function until(what: string, left: () => Promise<number>, ended = signal): Promise<void> {
    for (let least = Infinity, deadline = 0; ; await delay(200, 0, { signal: ended })) {
      const now = await left()
      if (now <= 0) return
      if (now < least) deadline = performance.now() + standstillMs
      least = Math.min(least, now)
      if (performance.now() > deadline) throw new Error(`${now} events were still not ${what} after ${standstillMs} ms`)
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

  async function flow(ended: AbortSignal): Promise<void> {
    const steps = {
      committed: async () => writers.ledger.committed,
      received: async () => consumers.counts.received - consumers.counts.duplicates,
      applied: () => countAccounted(db),
    }
    for (const [what, count] of Object.entries(steps)) {
      const wanted = (await count()) + flowEvents
      await until(what, async () => wanted - (await count()), ended)
    }
  }

  async function injectFaults(): Promise<void> {
    const failed = new AbortController()
    const ended = AbortSignal.any([signal, failed.signal])
    setMaxListeners(0, ended)
    const parts: FaultParts = { ...plan, fixture, consumers, consumerPostgres, flow: () => flow(ended), signal: ended }
    try {
      await breakProcesses(parts)
      await breakServers(parts)
      while (writers.ledger.committed < plan.events) await breakProcesses(parts)
      await parts.flow()
    } finally {
      failed.abort()
    }
  }

  await Promise.all([
    ...Array.from({ length: options.relays }, () => relays.start()),
    ...Array.from({ length: replicas }, () => consumers.start()),
  ])
  await Promise.all(Array.from({ length: options.writers }, () => writers.start()))
  say(`${options.writers} writers, ${options.relays} relays and ${replicas} consumers are at work`)
  using _progress = repeat(async () => {
    const applied = await countAccounted(db).catch(() => 'unknown')
    say(`committed ${writers.ledger.committed}  received ${consumers.counts.received}  applied ${applied}`)
  })

  await noting(flow(signal))
  // Both stay held through all other faults.
  const poison = { eventId: await writeMarked(fixture, 'poison', poisonHeader), lane: marked.lane }
  await realBroker.sendForeign(marked.topic, foreign)
  for (const kind of ['poison event', 'foreign message']) faults.strike(kind)
  await noting(injectFaults())
  await writers.stop()
  const committed = await readCommitted(fixture)

  say('the writers have stopped; all keys but that of the poison event must finish')
  await noting(until('applied', async () => committed.length - (await countAccounted(db, marked.key))))
  const beforeRequeue = { effects: await readEffects(db), unhandled: await readUnhandled(db) }
  say('the handler is fixed, and the poison event is requeued')
  await db.query('insert into fixes default values')
  await using inbox = createOutbox({ client: fromPg(db), schema: `inbox_${consumerName}` })
  await inbox.operator({ actor: 'chaos' }).requeue({ eventIds: [poison.eventId] })
  await noting(until('applied', async () => committed.length - (await countAccounted(db))))
  await Promise.all([
    ...relays.names.map((name) => relays.stop(name)),
    ...consumers.running.map((replica) => consumers.stop(replica)),
  ])

  const [effects, unhandled] = [await readEffects(db), await readUnhandled(db)]
  return {
    evidence: { committed, effects, poison, beforeRequeue, foreign, unhandled },
    faults: countEach(faults.all.map(({ kind }) => kind).sort()),
    consumers: consumers.counts,
    unexpected: [...unexpected, ...writers.unexpected, ...relays.unexpected, ...consumers.unexpected],
  }
}

/** A transaction has committed if the producer's database has its business row. */
async function readCommitted({ db, writers }: Fixture): Promise<Placed[]> {
  const bookings = await readBookings(db)
  return [...writers.ledger.transactions.values()]
    .filter(({ tx }) => bookings.has(tx))
    .flatMap(({ tx, events, committedAt }) =>
      events.filter(({ withdrawn }) => !withdrawn).map((event) => ({ ...event, tx, committedAt })),
    )
}

function repeat(act: () => Promise<void>): Disposable {
  const timer = setInterval(() => void act(), 5000)
  return { [Symbol.dispose]: () => clearInterval(timer) }
}
