import type { DatabaseNeed } from '../../../contract/relay-state.ts'
import { activities, type Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import type { RelayFacts } from '../../inspect/list-relays.sql.ts'

export interface DatabaseTrouble {
  /** A sentence without its full stop, so that its user can continue it. */
  readonly what: string
  readonly error: string | null
  readonly action: string
}

/** `who` names the relay, as in "relay on web-1". */
export const databaseFails = (who: string, need: DatabaseNeed): string =>
  `The database fails when the ${who} tries to ${activities[need]}`

/** A relay hands over no slot with an outcome that it has not stored, so only its end lets another relay take that slot. */
export const fixDatabase = (need: DatabaseNeed): string =>
  need === 'settle'
    ? 'Keys whose outcomes it has not stored stay with that process, so stop it, or fix what the error names'
    : 'Fix what the error names'

/** Words the trouble of a relay whose heartbeat works while another of its connections fails. Undefined if it has no such trouble. */
export function databaseTrouble(
  { host, pid, state: { trouble } }: Pick<RelayFacts, 'host' | 'pid' | 'state'>,
  { relay }: Vocabulary,
): DatabaseTrouble | undefined {
  if (trouble?.database === undefined) return undefined
  const { database, cause = null } = trouble
  return {
    what: databaseFails(`${relay} on ${host} (process ${String(pid)})`, database),
    error: cause,
    action: `${fixDatabase(database)}. The ${relay} then continues by itself, and this report ends within about a minute.`,
  }
}
