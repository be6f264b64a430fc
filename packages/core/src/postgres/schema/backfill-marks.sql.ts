import { randomUUID } from 'node:crypto'
import type { Statement } from '../../contract/sql-client.ts'
import { onPrimarySql } from '../connection/session.sql.ts'
import { type Names, quoteLiteral } from './names.ts'
import { queryIdStart } from './rows.sql.ts'

// A backfill and the wait for it leave these marks in an inbox. They are stored data, so they never change.
//
//   covered     The ranges of the outbox's row ids that the latest backfill of each topic stands for. The inbox drops their messages.
//   backfills   What the latest backfill of each topic has copied.
//   holds       A pause with the reason `backfill`. Inorder itself holds it while a consumer that has joined late waits.
//   event ids   An event that was made from a row of a query has an id with a fixed beginning, because no outbox knows it.

export const backfillPauseReason = 'backfill'
export const waitingPauseHolder = 'Inorder'

/** Whether a row of `holds` is the wait of a consumer that has joined late, and not the pause of a backfill that has begun. */
export const isWaitingPauseSql: string = `topic is not null and reason = '${backfillPauseReason}' and held_by = '${waitingPauseHolder}'`

/** Whether a backfill stands for an event. The time matters too, because a restored outbox uses its row ids again. */
export function isCoveredSql({ quotedSchema }: Names, topic: string, outboxId: string, createdAt: string): string {
  return `coalesce((select c.first_id <= ${outboxId} and ${createdAt} <= c.cut_at from ${quotedSchema}.covered c
    where c.topic = ${topic} and c.last_id >= ${outboxId} order by c.last_id limit 1), false)`
}

/** The key of the advisory lock that a backfill has until its commit. */
export function backfillLockSql(names: Names): string {
  return `hashtextextended(${quoteLiteral(`inorder:${names.schema}`)}, 22)`
}

/** Has a row while a backfill runs. No parameters. Reads `pg_locks`. Locks: none. */
export function runningBackfillStatement(names: Names): Statement {
  const text = `select ${onPrimarySql} from pg_locks where locktype = 'advisory' and objsubid = 1 and granted
  and database = (select oid from pg_database where datname = current_database()) and (classid::bigint << 32 | objid::bigint) = ${backfillLockSql(names)}`
  return { text, values: [] }
}

/** Returns the first 28 characters of a UUID of version 8. The number of the row completes it, so the index gets the ids in order. */
export function newQueryIdStart(): string {
  const random = randomUUID()
  return `${queryIdStart}${random.slice(9, 14)}8${random.slice(15, 28)}`
}

/** Whether an operator has copied an event from the producer. Such an event does not show what the broker delivers. */
export const isCopySql = "(came_by in ('repair', 'backfill')) is true"
