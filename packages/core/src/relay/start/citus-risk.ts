import { inlineCommand } from '../../kit/printed-command.ts'
import type { CitusState } from '../../postgres/migrations/citus-state.sql.ts'
import type { FoundSchema } from '../../postgres/schema/vocabulary.ts'

export interface CitusRisk {
  readonly what: string
  readonly fix: string
}

/** What the start, the verdict and the doctor say about a schema that Citus may commit apart from the rows on its other nodes. */
export function citusRiskOf(state: CitusState, target: FoundSchema): CitusRisk | undefined {
  if (state === 'no Citus' || state === 'protected') return undefined
  const kind = target.isInbox ? 'inbox' : 'outbox'
  const harm = target.isInbox ? 'make an event take effect twice' : 'leave a change without its event'
  const migrate = `Run ${inlineCommand(target, 'migrate up')} as the owner of the tables. With your own migration tool, run the SQL that ${inlineCommand(target, 'migrate sql', { missing: true })} prints.`
  const fixes = {
    'needs step': migrate,
    'needs coordinator': `First call citus_set_coordinator_host as a superuser, with the host and the port at which the workers reach the coordinator. ${migrate}`,
    'on worker': `This server is a worker, and Inorder can protect only an ${kind} on the coordinator. Move the ${kind} there, as the guide "Citus" describes.`,
  }
  return {
    what: `Citus commits a write to another node separately from the ${kind} in schema "${target.schema}", so a crash can ${harm}.`,
    fix: fixes[state],
  }
}
