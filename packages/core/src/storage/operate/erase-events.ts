import type { Statement } from '../../contract/sql-client.ts'
import { erasedError, isErasedSql } from '../erased.ts'
import type { Names } from '../names.ts'
import { auditSql, idsDetail, takenColumns, takeSql, type TakeParameters, takeValues } from './take-events.ts'
import { updateEventsSql } from '../update-events.ts'

/**
 * Removes the payload, the headers and the error texts of events in any state. Everything else stays, so that their keys keep
 * their order and `why` and `verify` still find them. An event that is erased already does not count as changed.
 *
 * Parameters, locks and index: see `takeSql`; also $22 the new error text. The failures by their primary key.
 */
export function eraseStatement(names: Names): (parameters: TakeParameters) => Statement {
  return statementOf(names, '', `select ${takenColumns}, null, null`)
}

/**
 * The same in an inbox, where it also marks unhandled events as skipped: a handler would take an empty event for a real one. The
 * claim of a replica that has read such an event fails from now on.
 *
 * The answer has the lanes that lost a pending or held event, as that of `discardStatement`.
 */
export function eraseInInboxStatement(names: Names): (parameters: TakeParameters) => Statement {
  const ended = `,
    status = 'published', published_at = coalesce(e.published_at, now()), available_at = null,
    failed_at = case when e.status = 'published' then e.failed_at else now() end`
  const answer = `, opened_lanes as materialized (select lane, min(id) first_id from taken where status in ('pending', 'held') group by lane)
select ${takenColumns}, (select array_agg(lane order by lane) from opened_lanes), (select array_agg(first_id order by lane) from opened_lanes)`
  return statementOf(names, ended, answer)
}

function statementOf(names: Names, moreColumns: string, answer: string): (parameters: TakeParameters) => Statement {
  const text = `${takeSql(names, 'in any order')},
changed as (${updateEventsSql(names)}
    payload = null, headers = '{}', last_error = $22${moreColumns}
  where e.id = any(array(select id from taken)) and (${isErasedSql}) is not true returning e.id, e.event_id),
erased_failures as (update ${names.table('failures')} f set error = $22 where f.event = any(array(select id from taken))),
${auditSql(names, idsDetail)}
${answer}`
  return (parameters) => ({ text, values: [...takeValues(names, parameters), erasedError] })
}
