import { createOutbox, fromPg } from '@inorder/core'
import { deal } from '@inorder/harness'
import pg from 'pg'
import { createConsumers, type Replica, type Version } from '../effects/consumers.ts'
import { consumerName, createTables } from '../effects/tables.ts'
import { defaultFixture } from '../fixture-options.ts'
import { openFixture } from '../fixture.ts'
import { countEach } from '../judge.ts'
import type { Program } from '../program.ts'
import { createSteps, readCommitted } from '../steps.ts'
import type { DeploymentsEvidence } from './judge.ts'
import { countInbox, readHandlerNames, readOutcomes, witnessSkips } from './tables.ts'

/** The types of topic `a`, which share its keys. Events of topic `b` have no type. */
const types = ['placed', 'paid', 'cancelled']
const versions = {
  v1: { topics: ['a'], handlers: ['placed', 'cancelled'] },
  v2: { topics: ['a'], handlers: types },
  v3: { topics: ['a', 'b'], handlers: ['placed', 'paid', 'b'], ignored: ['cancelled'] },
  complete: { topics: ['a', 'b'], handlers: [...types, 'b'] },
} satisfies Record<string, Version>

export interface DeploymentsPlan {
  readonly replicas: number
  /** The versions that replace each other, after `v1`. */
  readonly deployments: readonly (keyof typeof versions)[]
  /** Events that must arrive in the inbox after each start of a replica. */
  readonly overlapEvents: number
  /** How long the campaign waits without progress. Then it judges what it has. */
  readonly standstillMs: number
  readonly seed: number
}

export const timing = { leaseMs: 3000, handlerTimeoutMs: 5000 } as const
/** About 100 events a second. */
const mix = { topics: 2, types, keys: 200, hotKeys: 16, hands: 2, pauseMs: 60, bulkPauseMs: 0, delayed: 0 } as const

/** Runs one campaign of rolling deployments with its own servers, and cleans up. */
export async function runDeployments(plan: DeploymentsPlan, program: Program) {
  const { say } = program
  const { seed } = plan
  await using fixture = await openFixture({ ...defaultFixture, ...mix, rejected: 0, broker: 'redis' }, seed, say)
  const { relays, writers, faults, realBroker } = fixture
  if (realBroker === undefined) throw new Error('Redis has not started')
  const databaseUrl = await fixture.postgres.createDatabase('consumer')
  const db = new pg.Pool({ connectionString: databaseUrl, max: 2 }).on('error', () => undefined)
  await using _db = { [Symbol.asyncDispose]: () => db.end() }
  await createTables(db)
  await using consumers = await createConsumers({ databaseUrl, broker: realBroker.address, seed, ...timing }, say)
  const { until, noting, unexpected } = createSteps(plan.standstillMs, program)
  const ignoredBy: Record<string, readonly string[]> = {}
  const nextEnd = deal(fixture.random, ['stopped', 'stopped', 'killed'] as const)

  async function start(version: Version): Promise<void> {
    const replica = await consumers.start(version)
    ignoredBy[replica.name] = version.ignored ?? []
  }

  async function end(replica: Replica): Promise<void> {
    const how = nextEnd()
    if (how === 'killed') consumers.kill(replica)
    await (how === 'killed' ? replica.ended : consumers.stop(replica))
    faults.strike(`replica ${how}`)
  }

  /** Counts only events that were written from now on, so that a backlog does not shorten the wait. */
  async function flow(): Promise<void> {
    const now = new Date()
    await until('received', async () => plan.overlapEvents - (await countInbox(db, 'created_at > $1', now)))
  }

  async function deployAll(): Promise<void> {
    for (const name of [...plan.deployments, 'complete'] as const) {
      await flow()
      say(`deploying ${name}; ${writers.ledger.committed} events are committed`)
      for (const old of consumers.running) {
        await start(versions[name])
        await flow()
        await end(old)
      }
    }
  }

  await Promise.all([relays.start(), ...Array.from({ length: plan.replicas }, () => start(versions.v1))])
  await witnessSkips(db)
  await writers.start()
  await noting(deployAll())
  await writers.stop()
  const names = await readHandlerNames(fixture.db)
  const committed = (await readCommitted(fixture)).map((each) => ({ ...each, handler: names.get(each.eventId) ?? '' }))
  const unfinished = async (): Promise<number> => committed.length - (await countInbox(db, `status = 'published'`))
  await noting(until('handled or skipped', unfinished))
  const beforeReplay = await readOutcomes(db)

  say(`replaying ${beforeReplay.skips.length} skipped events`)
  await using inbox = createOutbox({ client: fromPg(db), schema: `inbox_${consumerName}` })
  // Later events of their keys have taken effect, so a plain replay would leave most of them out.
  await inbox.operator({ actor: 'chaos' }).replay({ skipped: true }, { onlyInOrder: false })
  await noting(until('handled after the replay', unfinished))
  await Promise.all([
    ...relays.names.map((name) => relays.stop(name)),
    ...consumers.running.map((replica) => consumers.stop(replica)),
  ])

  const evidence: DeploymentsEvidence = {
    committed,
    ignoredBy,
    waiting: [...consumers.waiting],
    beforeReplay,
    afterReplay: await readOutcomes(db),
  }
  return {
    evidence,
    faults: countEach(faults.all.map(({ kind }) => kind).sort()),
    unexpected: [...unexpected, ...writers.unexpected, ...relays.unexpected, ...consumers.unexpected],
  }
}
