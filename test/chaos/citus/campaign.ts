import { createRandom, deal, startCitus, startRedis } from '@inorder/harness'
import { countEach } from '../judge.ts'
import type { Program } from '../program.ts'
import { createSteps } from '../steps.ts'
import { type ApplicationPlan, startApplication } from './application.ts'
import { createFaults, type FaultName, recoverQuickly } from './faults.ts'
import type { Gate } from './gate.ts'
import { countRows, countUnfinished, createTables, readEvidence } from './tables.ts'
import { startWriters } from './writers.ts'

export interface CitusPlan extends ApplicationPlan {
  /** The faults to inject. The seed decides their order. */
  readonly faults: readonly FaultName[]
  /** How long the campaign waits without progress. Then it judges what it has. */
  readonly standstillMs: number
}

/** Runs one campaign with its own Citus cluster and Redis, and cleans up. */
export async function runCitus(plan: CitusPlan, program: Program) {
  await using redis = await startRedis()
  await using citus = await startCitus()
  await using disposal = new AsyncDisposableStack()
  const { coordinator, workers } = citus
  await recoverQuickly(coordinator)
  await createTables(coordinator)
  const application = await startApplication(plan, coordinator, redis.url, disposal)
  const writers = startWriters(application.outbox, plan.seed)
  disposal.defer(writers.stop)

  const { until, noting, unexpected } = createSteps(plan.standstillMs, program)
  const [random, gates] = [createRandom(plan.seed), { writers: writers.gate, handlers: application.gate }]
  const { inject, counts } = createFaults({ citus, gates, random, arrivals })
  const injected: FaultName[] = []

  function arrivals(gate: Gate, count: number): Promise<void> {
    const goal = gate.arrivals + count
    return until(gate === gates.writers ? 'written' : 'handled', () => Promise.resolve(goal - gate.arrivals))
  }

  /** Waits until Citus has finished the transactions that are prepared now, and released their locks. */
  function recovery(): Promise<void> {
    const now = new Date().toISOString()
    return until('recovered by Citus', () => countRows(workers, `pg_prepared_xacts where prepared <= '${now}'`))
  }

  async function injectAll(): Promise<void> {
    for (const name of plan.faults.map(deal(random, plan.faults))) {
      await Promise.all([arrivals(gates.writers, 30), arrivals(gates.handlers, 30)])
      program.say(`${name}; ${writers.ways.length} changes are committed`)
      await inject[name]()
      injected.push(name)
      await recovery()
    }
    await arrivals(gates.writers, 30)
  }

  await noting(injectAll())
  await writers.stop()
  await noting(until('handled', () => countUnfinished(coordinator)).then(recovery))
  await disposal.disposeAsync()
  return {
    evidence: await readEvidence(coordinator),
    unexpected,
    mode: application.mode,
    ...counts,
    faults: countEach(injected.toSorted()),
    writes: countEach(writers.ways.toSorted()),
    writerErrors: countEach(writers.errors.toSorted()),
  }
}
