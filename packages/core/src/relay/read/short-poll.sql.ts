import { idAfter } from '../../postgres/schema/lane.ts'
import type { Row, Statement } from '../../contract/sql-client.ts'
import { counterWithoutPauses } from '../../postgres/schema/changes.sql.ts'
import { type Names, statementName } from '../../postgres/schema/names.ts'
import { nextDueSql } from './due.sql.ts'
import { eventRowColumns, readEventRow } from './event-row.sql.ts'
import {
  type PolledEvent,
  inSlotsSql,
  lastIdSql,
  opaqueSql,
  type Polled,
  type PollParameters,
  slotBits,
} from './poll.sql.ts'
import { serverSql } from './server-name.sql.ts'

/** Most events of one answer. A literal in the text, so that it caps the planner's estimate. */
const maxPage = 200

/** What a short poll needs from the poll before it. */
export type LastPoll = Pick<Polled, 'changes' | 'sequence'>

/** Whether a short poll could have given this answer. Only then is the next one worth trying. */
export function isOrdinary({ changes, arrivals }: Polled): boolean {
  const isPlain = ({ scan, waitsMs }: PolledEvent): boolean => scan === 'new' && waitsMs === null
  return counterWithoutPauses(changes) !== undefined && arrivals.length < maxPage && arrivals.every(isPlain)
}

/**
 * The poll of an ordinary day: all slots were read equally far, nothing is paused and no event is late. It returns the new
 * events, and only notices everything else. `readShortPoll` then asks for the full poll of `poll.sql.ts`, which explains the scans.
 *
 * Parameters: $1 topics or null, $2 slots as bits, $3 the first unread id, $4 the last id to pass, $5 the snapshot of the last
 * poll, $6 the sequence of the ids, $7 `dueWithinMs`. Indexes: the primary key, `arrival` and `waiting`. Locks: none.
 *
 * - A server that was idle spends most of a poll on setting up its plan, so this one has few nodes: it costs
 *   less than half of the full poll.
 * - Lower bounds compare rows. The planner expects one row of a plain range in a small table, and may then keep a bitmap scan.
 * - The settings come first, because `setOrdering` locks the tables in that order.
 */
export function shortPollStatement(
  names: Names,
  { scan, inlineBytes }: { readonly scan: number; readonly inlineBytes: number },
  pollLimit: number = maxPage,
): (parameters: PollParameters, last: LastPoll) => Statement | undefined {
  const events = names.table('events')
  const ours = (event: string): string =>
    `${inSlotsSql("decode($2, 'hex')", event)} and ($1::text[] is null or ${event}.topic = any($1::text[]))`
  const seen = '$5::text::pg_snapshot'
  const late = `(select true from ${events} late where (late.status = 'pending') is true
      and (late.xid, late.id) >= ((select pg_snapshot_xmax(${seen})), 0) and late.xid < pg_snapshot_xmax(pg_current_snapshot())
      and late.id < (select $3::bigint) order by late.xid, late.id limit 1)`
  const ended = `(select true from pg_snapshot_xip((select ${seen})) running(xid)
      where case when pg_visible_in_snapshot(running.xid, pg_current_snapshot()) and pg_xact_status(running.xid) is distinct from 'aborted' then (
        select true from ${events} ended where (ended.status = 'pending') is true and (ended.xid, ended.id) >= (running.xid, 0)
          and ended.xid <= running.xid and ended.id + 0 < $3::bigint order by ended.xid, ended.id limit 1) end limit 1)`
  const statementOf = (isLate: string): Omit<Statement, 'values'> => {
    const text = `select about.*, e.lane, e.status = 'held' or e.available_at is not null, ${eventRowColumns(inlineBytes)}
from (select holds_version, ordering, pg_current_snapshot()::text, ${serverSql(names)},
    ${lastIdSql('$6::oid')},
    ${nextDueSql(names, '$7')},
    coalesce((select true from ${names.table('holds')} limit 1),
      (select true from ${events} beyond where beyond.id > (select $4::bigint) order by beyond.id limit 1), ${isLate})
  from ${names.table('settings')} limit 1) about
left join (select * from ${events} unread where (unread.id, 0) >= ((select $3::bigint), 0) and unread.id <= (select $4::bigint)
    and ${opaqueSql(`unread.status in ('pending', 'held') and ${ours('unread')}`)}
  order by unread.id limit ${String(Math.min(pollLimit, maxPage))}) e on true`
    return { name: statementName('find', text), text }
  }
  const [afterQuiet, afterRunning] = [statementOf(late), statementOf(`${late}, ${ended}`)]
  return ({ groups: [group, ...others], topics, ahead, dueWithinMs }, { sequence }) => {
    const [range, ...more] = group?.late ?? []
    if (group === undefined || range === undefined || others.length + more.length + ahead > 0) return undefined
    const { slots, unreadFrom } = group
    const values = [
      topics,
      slotBits(slots),
      unreadFrom,
      idAfter(unreadFrom, scan),
      range.seen,
      sequence,
      dueWithinMs ?? null,
    ]
    return { ...(range.seen.endsWith(':') ? afterQuiet : afterRunning), values }
  }
}

/** The answer as a full poll with this page would have given it. Undefined if that has to run. */
export function readShortPoll(rows: readonly Row[], last: LastPoll, page: number, readAt: number): Polled | undefined {
  const [counter, ordering, snapshot, server, lastId, nextDueMs, isUnusual] = (rows[0] ?? []) as (string | null)[]
  if (isUnusual !== null || counter !== counterWithoutPauses(last.changes)) return undefined
  const arrivals: PolledEvent[] = []
  for (const row of rows) {
    const event = readEventRow(row, 9, readAt)
    if (row[8] === 't') return undefined
    if (event !== undefined) arrivals.push({ group: 0, scan: 'new', lane: row[7] as string, waitsMs: null, row: event })
  }
  if (arrivals.length >= Math.min(page, maxPage)) return undefined
  return {
    ...last,
    snapshot: snapshot as string,
    server: server as string,
    ordering: ordering ?? null,
    lastId: lastId ?? null,
    nextDueMs: nextDueMs === null ? null : Number(nextDueMs),
    pausedTopics: null,
    beyond: [null],
    arrivals,
    readAt,
  }
}
