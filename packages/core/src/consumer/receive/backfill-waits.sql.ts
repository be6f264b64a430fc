import type { Statement } from '../../contract/sql-client.ts'
import { onPrimarySql } from '../../postgres/connection/session.sql.ts'
import { isWaitingPauseSql } from '../../postgres/schema/backfill-marks.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'

/** Lists the topics that wait because the consumer has joined late. No parameters. Reads `holds`. Locks: none. */
export function waitingTopicsStatement(names: Names): Statement {
  return { text: `select topic, ${onPrimarySql} from ${names.table('holds')} where ${isWaitingPauseSql}`, values: [] }
}

/** Where `startAt` lets a consumer begin, in ISO form. The inbox drops the messages that it was offered before `dropsBefore`. */
export interface ChosenStart {
  readonly at?: string
  readonly dropsBefore?: string
}

/**
 * Runs the trigger `choose_start`. If the consumer has continued a group, then `startAt` would have left out nothing, and no time applies.
 *
 * Parameters: $1 the relay, $2 the start as JSON, $3 the sources that have a history. Locks: the relay's row, and the rows that the trigger changes.
 */
export function chooseStartStatement(
  names: Names,
  relay: string,
  start: ChosenStart,
  sources: readonly string[],
): Statement {
  const text = `update ${names.table('relays')} set state = state || jsonb_build_object('chosenStart', case
  when exists (select from ${names.quotedSchema}.sources where name = any($3::text[]) and began not in ('oldest', 'time')) then '{}'
  else $2::text::jsonb end) where id = $1::text`
  return { text, values: [relay, JSON.stringify(start), sources] }
}
