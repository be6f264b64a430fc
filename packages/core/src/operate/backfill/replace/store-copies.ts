import { useIndexesStatement } from '../../../consumer/receive/late/place-late-events.sql.ts'
import {
  readStored,
  type ReceivedEvent,
  storeEventsStatement,
} from '../../../consumer/receive/store-and-drop-duplicates.sql.ts'
import type { SqlSession } from '../../../contract/sql-client.ts'
import { backfillHeader, newQueryIdStart } from '../../../postgres/schema/backfill-marks.sql.ts'
import type { Backfill } from '../backfill-parts.ts'
import type { Copy } from '../read/copies.sql.ts'
import { refuse } from '../refuse.ts'
import { allowSilenceStatement } from '../transaction.sql.ts'
import {
  doubledKeyStatement,
  hasRemovedStatement,
  mergeKeysStatement,
  storeRowsStatement,
  storeUnknownStatement,
} from './store-copies.sql.ts'

export function marked(copy: Copy, isRepeat: boolean): Copy {
  const headers = { ...(JSON.parse(copy.headers) as object), [backfillHeader]: isRepeat ? 'again' : 'first' }
  return { ...copy, headers: JSON.stringify(headers) }
}

/** A key that has moved has events in two outboxes. A row that is just moving is in two databases. */
export async function joinOutboxes(tx: SqlSession, { inbox, topic, query }: Backfill, afterId: string): Promise<void> {
  const statementOf = query === undefined ? mergeKeysStatement : doubledKeyStatement
  const [row] = (await tx.run(statementOf(inbox.names, topic, afterId))).rows
  if (query !== undefined && row !== undefined)
    refuse(
      `The queries of two outboxes return the key ${String(row[0])} with the same type, so its row could count twice.`,
      'If that row is moving between shards, wait until it has arrived. Otherwise let each query return only the rows of its own outbox.',
    )
}

/** Stores a page, and resolves with the number of its copies. */
type StorePage = (copies: readonly Copy[]) => Promise<number>

/**
 * The receiver's statement leaves out what operators have discarded or erased in the inbox, and renames an event whose id is taken. Its
 * lookups make a copy 60 % slower, so a plain insert stores the pages that need neither.
 */
export async function retainedStore(tx: SqlSession, { inbox, topic, origin }: Backfill): Promise<StorePage> {
  const statementOf = storeEventsStatement(inbox.names)
  await tx.run(useIndexesStatement)
  const hasRemoved = (await tx.run(hasRemovedStatement(inbox.names, topic))).rows[0]?.[0] === 't'
  return async (copies) => {
    if (!hasRemoved && (await tx.run(storeUnknownStatement(inbox.names, topic, origin, copies))).affected > 0)
      return copies.length
    const events = copies.map((copy) => ({ ...copy, origin, cameBy: 'backfill' }) as ReceivedEvent)
    const { added } = readStored((await tx.run(statementOf(events))).rows)
    await tx.run(allowSilenceStatement(inbox.statementTimeoutMs))
    return added
  }
}

export function queryStore(tx: SqlSession, { inbox, topic, origin }: Backfill, createdAt: string): StorePage {
  const page = { topic, origin, createdAt, idStart: newQueryIdStart(), before: 0 }
  return async (copies) => {
    await tx.run(storeRowsStatement(inbox.names, page, copies))
    page.before += copies.length
    return copies.length
  }
}
