import { useIndexesStatement } from '../../../consumer/receive/late/place-late-events.sql.ts'
import {
  readStored,
  type ReceivedEvent,
  storeEventsStatement,
} from '../../../consumer/receive/store-and-drop-duplicates.sql.ts'
import type { SqlSession } from '../../../contract/sql-client.ts'
import { backfillHeader, newQueryIdStart } from '../../../postgres/schema/backfill-marks.sql.ts'
import { queryFacts } from '../../inspect/event-facts.sql.ts'
import type { Backfill } from '../backfill-parts.ts'
import type { Copy } from '../read/copies.sql.ts'
import { copiesOf } from '../read/copies.ts'
import type { Repeats } from '../read/past.ts'
import { type Cut, cutStatement } from '../read/snapshots.sql.ts'
import { refuse } from '../refuse.ts'
import { allowSilenceStatement } from '../transaction.sql.ts'
import {
  doubledKeyStatement,
  hasRemovedStatement,
  mergeKeysStatement,
  recordCutStatement,
  storeRowsStatement,
  storeUnknownStatement,
} from './store-copies.sql.ts'

interface StoreRequest {
  /** No event of the outbox can appear up to this row id any more. */
  readonly settledId: string
  /** The origins whose messages the snapshot stands for. */
  readonly origins: readonly string[]
  readonly repeats: Repeats
  readonly onPage: (copied: number, repeated: number) => void
}

/** Stores the cut and the copies that one snapshot has of a topic. Resolves with the highest row id that the inbox had before. */
export async function storeCopies(
  tx: SqlSession,
  snapshot: SqlSession,
  part: Backfill,
  { settledId, origins, repeats, onPage }: StoreRequest,
): Promise<string> {
  const { inbox, outbox, topic, query } = part
  const [cut] = (await queryFacts<Cut>(snapshot, cutStatement(outbox.names, topic, settledId))) as [Cut]
  const afterId = (await tx.run(recordCutStatement(inbox.names, topic, origins, cut))).rows[0]?.[0] as string
  const store = query === undefined ? await retainedStore(tx, part) : queryStore(tx, part, cut.at)
  for await (const page of copiesOf(snapshot, part)) {
    const again = await repeats.of(page)
    const copied = await store(page.map((copy, at) => marked(copy, again[at] === true ? 'again' : 'first')))
    onPage(copied, again.filter(Boolean).length)
  }
  return afterId
}

function marked(copy: Copy, mark: 'first' | 'again'): Copy {
  return { ...copy, headers: JSON.stringify({ ...(JSON.parse(copy.headers) as object), [backfillHeader]: mark }) }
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
async function retainedStore(tx: SqlSession, { inbox, topic, origin }: Backfill): Promise<StorePage> {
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

function queryStore(tx: SqlSession, { inbox, topic, origin }: Backfill, createdAt: string): StorePage {
  const page = { topic, origin, createdAt, idStart: newQueryIdStart(), before: 0 }
  return async (copies) => {
    await tx.run(storeRowsStatement(inbox.names, page, copies))
    page.before += copies.length
    return copies.length
  }
}
