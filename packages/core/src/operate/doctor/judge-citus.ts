import type { CitusState } from '../../postgres/migrations/citus-state.sql.ts'
import type { Vocabulary } from '../../postgres/schema/vocabulary.ts'
import { citusRiskOf } from '../../relay/start/citus-risk.ts'
import type { CitusWorker } from './citus-workers.sql.ts'
import { advice, type Found } from './finding.ts'

/** A schema on a worker gets only a warning, because transactions that write to no other node are safe there. */
export function judgeCitus(state: CitusState, terms: Vocabulary): Found[] {
  const evidence = { citus: state }
  if (state === 'protected')
    return [
      { severity: 'ok', what: `Citus commits the ${terms.outbox} together with the rows on its workers.`, evidence },
    ]
  const risk = citusRiskOf(state, terms)
  if (risk === undefined) return []
  return [{ severity: state === 'on worker' ? 'warning' : 'error', what: risk.what, evidence, fix: advice(risk.fix) }]
}

export function judgeSilentWorkers(workers: readonly CitusWorker[]): Found[] {
  const silent = workers.filter(({ maxConnections }) => maxConnections === null)
  return silent.map(({ address: worker }) => ({
    severity: 'warning',
    what: `The Citus worker ${worker} does not answer, has no free connection, or does not let this role connect. Transactions that need a silent worker fail or wait.`,
    evidence: { worker },
    fix: advice(
      'Check that worker first. If it has no free connection, stop some replicas or raise its max_connections. If it hangs, restart it, because it then does not help to end waiting sessions, or to restart or add replicas.',
    ),
  }))
}
