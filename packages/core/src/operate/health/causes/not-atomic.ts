import { citusRiskOf } from '../../../relay/start/citus-risk.ts'
import type { VerdictFacts } from '../facts.ts'
import type { Judged } from '../problem.ts'

/** This is only a warning, because a critical problem would fail the health probes of deployments that run on Citus already. */
export function notAtomic({ citus = 'no Citus', terms }: VerdictFacts): Judged | undefined {
  const risk = citusRiskOf(citus, terms)
  return risk && { cause: 'not-atomic', severity: 'warning', sentence: risk.what, action: risk.fix }
}
