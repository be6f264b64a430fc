import { setMaxListeners } from 'node:events'
import { createOutbox, fromPg } from '@inorder/core'
import { startPgBouncer, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { defaultFixture, type FixtureOptions } from '../fixture-options.ts'
import { openFixture, serverSettings } from '../fixture.ts'
import { countEach } from '../judge.ts'
import type { Program } from '../program.ts'
import { createSteps, readCommitted } from '../steps.ts'
import { lasting } from '../tempo.ts'
import { marked, writeMarked } from '../write-marked.ts'
import { type ConsumerCounts, createConsumers } from './consumers.ts'
import { breakProcesses, breakServers, type Durations, type FaultParts, version } from './faults.ts'
import type { EffectsEvidence } from './judge.ts'
import { withSlowCommits } from './slow-commits.ts'
import {
  consumerName,
  countAccounted,
  createTables,
  poisonHeader,
  readEffects,
  readUnhandled,
  types,
} from './tables.ts'

export interface EffectsPlan extends Durations {
  readonly broker: Exclude<FixtureOptions['broker'], 'memory' | 'webhook'>
  /** Relays and consumers meet all their faults again until the writers have committed this many events. */
  readonly events: number
  readonly bulkPauseMs: number
  /** How long commits are slow before the campaign checks that events still take effect. */
  readonly slowMs: number
  /** How long the campaign waits without progress. Then it judges what it has. */
  readonly standstillMs: number
  readonly seed: number
  /** Whether the consumers use Drizzle behind PgBouncer, instead of pg on a direct connection. */
  readonly pooled: boolean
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
const mix = { topics: 1, types, keys: 500, hotKeys: 32, hands: 2, pauseMs: 60, delayed: 0, rejected: 0 } as const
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
  await using pooler = plan.pooled ? await startPgBouncer({ port: consumerPostgres.port }) : undefined
  const database = pooler
    ? ({ databaseUrl: pooler.url(new URL(databaseUrl).pathname.slice(1)), library: 'drizzle' } as const)
    : { databaseUrl }
  const orders = { ...database, broker: realBroker.address, seed, ...timing }
  await using consumers = await createConsumers(orders, say)
  const { until, noting, unexpected } = createSteps(standstillMs, { say, signal })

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
    ...Array.from({ length: replicas }, () => consumers.start(version)),
  ])
  using _progress = repeat(async () => {
    const applied = await countAccounted(db).catch(() => 'unknown')
    say(`committed ${writers.ledger.committed}  received ${consumers.counts.received}  applied ${applied}`)
  })

  // This phase comes first, so that no lost lease, crash or backlog of another fault can reach into it.
  const slowCommits = await withSlowCommits({ fixture, consumers, consumerPostgres, consumerDb: db }, async () => {
    await Promise.all(Array.from({ length: options.writers }, () => writers.start()))
    say(`${options.writers} writers, ${options.relays} relays and ${replicas} consumers are at work`)
    await lasting(plan.slowMs, signal)
    await noting(flow(signal))
  })
  await noting(flow(signal))
  // Both stay held through all other faults.
  const poison = { eventId: await writeMarked(fixture, 'poison', poisonHeader), lane: marked.lane }
  await realBroker.send(marked.topic, [{ body: foreign }])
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
    evidence: { committed, effects, poison, beforeRequeue, foreign, unhandled, slowCommits },
    faults: countEach(faults.all.map(({ kind }) => kind).sort()),
    consumers: consumers.counts,
    unexpected: [...unexpected, ...writers.unexpected, ...relays.unexpected, ...consumers.unexpected],
  }
}

function repeat(act: () => Promise<void>): Disposable {
  const timer = setInterval(() => void act(), 5000)
  return { [Symbol.dispose]: () => clearInterval(timer) }
}
