import type { SqlSession, Statement } from '../../../contract/sql-client.ts'
import { noop } from '../../../kit/waits.ts'
import { expiredSentence } from '../../inspect/expired.ts'
import { hasWholePast } from '../../inspect/origins.ts'
import { lastUsedIdStatement } from '../../verify/unlisted.sql.ts'
import type { Backfill } from '../backfill-parts.ts'
import { refuse } from '../refuse.ts'
import { closeStatement, type Copy, fetchStatement, openStatement, readCopies } from './copies.sql.ts'
import { checkHandlers, checkRow, columnsOf, explainingQuery } from './query-rows.ts'

/** Reads the pages of a cursor. The producer reads the next page while the caller works on the last one. */
export async function* pagesOf(snapshot: SqlSession, topic: string, open: Statement): AsyncGenerator<Copy[]> {
  await snapshot.run(open)
  for (let { rows } = await snapshot.run(fetchStatement); rows.length > 0;) {
    const next = snapshot.run(fetchStatement)
    next.catch(noop)
    const copies = readCopies(topic, rows)
    if (copies.length > 0) yield copies
    rows = (await next).rows
  }
  await snapshot.run(closeStatement)
}

/** Reads what a backfill copies from one outbox. The check and the copy both read through here, so the copy is checked again. */
export async function* copiesOf(snapshot: SqlSession, backfill: Backfill): AsyncGenerator<Copy[]> {
  const { outbox, topic, query, since } = backfill
  if (query === undefined) {
    if (since === undefined) await requireWholePast(snapshot, backfill)
    yield* pagesOf(snapshot, topic, openStatement(outbox.names, backfill))
    return
  }
  const session = explainingQuery(snapshot)
  const hasHeaders = (await columnsOf(snapshot, query)).includes('headers')
  for await (const page of pagesOf(session, topic, openStatement(outbox.names, backfill, hasHeaders))) {
    for (const copy of page) checkRow(copy)
    checkHandlers(backfill, [...new Set(page.map(({ type }) => type))])
    yield page
  }
}

async function requireWholePast(snapshot: SqlSession, { outbox: { names }, topic }: Backfill): Promise<void> {
  if (await hasWholePast(snapshot, names, topic)) return
  // The outbox of a new tenant has no event either, but it has not deleted any.
  if ((await snapshot.run(lastUsedIdStatement(names))).rows[0]?.[0] === '0') return
  const expired = await expiredSentence(snapshot, names, { isInbox: false, topic })
  if (expired !== undefined)
    refuse(`${expired} Keys would then begin in the middle.`, 'Give a query for the rows of the producer.', 'query')
}
