import { activities, type Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import type { RelayFacts } from '../../inspect/list-relays.sql.ts'

export interface DatabaseTrouble {
  /** A sentence without its full stop, so that its user can continue it. */
  readonly what: string
  readonly error: string | null
  readonly action: string
}

/** Words the trouble of a relay whose heartbeat works while another of its connections fails. Undefined if it has no such trouble. */
export function databaseTrouble(
  { host, pid, state: { trouble } }: Pick<RelayFacts, 'host' | 'pid' | 'state'>,
  { relay }: Vocabulary,
): DatabaseTrouble | undefined {
  if (trouble?.database === undefined) return undefined
  const { database, cause = null } = trouble
  const stuck =
    database === 'settle'
      ? ' Keys whose outcomes it has not stored wait until then, or until you stop that process.'
      : ''
  return {
    what: `The database fails when the ${relay} on ${host} (process ${String(pid)}) tries to ${activities[database]}`,
    error: cause,
    action: `Fix what the error names. The ${relay} then continues by itself.${stuck}`,
  }
}
