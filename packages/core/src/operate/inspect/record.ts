import { canHandle, type EventKind, handlerIn, handlerNames, isTypoOf } from '../../contract/handler-set.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { queryFacts } from './event-facts.sql.ts'
import { listRelaysStatement, type RelayFacts } from './list-relays.sql.ts'
import { type Deployment, type InboxRecord, inboxRecordStatement, recordExistsStatement } from './record.sql.ts'

/** Reads the record of an inbox. Where the record is absent or still empty, the live replicas stand in for its deployments. */
export async function readRecord(session: SqlSession, names: Names): Promise<InboxRecord> {
  const [exists] = await queryFacts<boolean>(session, recordExistsStatement(names))
  const [record] = exists === true ? await queryFacts<InboxRecord>(session, inboxRecordStatement(names)) : []
  if (record !== undefined && record.deployments.length > 0) return record
  const replicas = await queryFacts<RelayFacts>(session, listRelaysStatement(names))
  const deployments = replicas.flatMap(({ live, startedAtMs, state: { handlers } }) =>
    live && handlers !== undefined ? { handlers, sources: null, since: 1000 * startedAtMs, until: null } : [],
  )
  return { since: null, hasEarlierPast: true, lastEarlierId: null, sources: [], arrivals: [], ...record, deployments }
}

export function currentDeployments({ deployments }: InboxRecord): Deployment[] {
  return deployments.filter(({ until }) => until === null)
}

/** Returns the names of the current handlers for which no event has ever arrived. */
export function unusedHandlers(record: InboxRecord): string[] {
  const used = new Set(record.arrivals.flatMap(({ topic, type }) => [topic, type]))
  const names = currentDeployments(record).flatMap(({ handlers }) => handlerNames(handlers))
  return [...new Set(names)].filter((name) => !used.has(name))
}

/** If events of this kind have no handler, returns an unused handler whose name is nearly theirs. */
export function mistypedHandler(record: InboxRecord, kind: EventKind): string | undefined {
  if (currentDeployments(record).some(({ handlers }) => canHandle(handlers, kind))) return undefined
  return unusedHandlers(record).find((name) => isTypoOf(name, kind.type ?? kind.topic))
}

/** Returns the deployments with a named handler for this kind. `otherwise` does not count, because it often just ignores events. */
export function deploymentsFor({ deployments }: InboxRecord, kind: EventKind): Deployment[] {
  return deployments.filter(({ handlers }) => handlerIn(handlers, kind) !== undefined)
}

/** The earliest and the latest time at which something can have happened, in microseconds since 1970. */
export type TimeRange = readonly [earliest: number, latest: number]

export function ranDuring({ since, until }: Deployment, [earliest, latest]: TimeRange): boolean {
  return since <= latest && earliest < (until ?? Infinity)
}

/** Why a skipped event needs the decision of an operator: its handler exists now, existed when it arrived, or seems mistyped. */
export type SkipDoubt = 'hasHandler' | 'hadHandler' | 'mistyped'

/** Decides whether a skip was harmless, in which case it returns undefined. `status`, `verify` and `why` all ask here. Pure. */
export function doubtOfSkip(
  record: InboxRecord,
  kind: EventKind,
  arrived: TimeRange | undefined,
): SkipDoubt | undefined {
  const deployments = deploymentsFor(record, kind)
  if (deployments.some(({ until }) => until === null)) return 'hasHandler'
  if (arrived !== undefined && deployments.some((each) => ranDuring(each, arrived))) return 'hadHandler'
  return mistypedHandler(record, kind) === undefined ? undefined : 'mistyped'
}
