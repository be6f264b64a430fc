import type { Row, SqlSession, Statement } from '../../../contract/sql-client.ts'
import { noop } from '../../../kit/waits.ts'
import { expiredSentence } from '../../inspect/expired.ts'
import { hasWholePast } from '../../inspect/origins.ts'
import { lastUsedIdStatement } from '../../verify/unlisted.sql.ts'
import type { Backfill } from '../backfill-parts.ts'
import { refuse } from '../refuse.ts'
import { closeStatement, type Copy, fetchStatement, openStatement, readCopies } from './copies.sql.ts'
import { checkHandlers, checkRow, columnsOf, explainingQuery } from './query-rows.ts'

/** Reads the pages of a cursor. The producer reads the next page while the caller works on the last one. */
export async function* pagesOf(snapshot: SqlSession, open: Statement): AsyncGenerator<readonly Row[]> {
  await snapshot.run(open)
  for (let { rows } = await snapshot.run(fetchStatement); rows.length > 0;) {
    const next = snapshot.run(fetchStatement)
    next.catch(noop)
    yield rows
    rows = (await next).rows
  }
  await snapshot.run(closeStatement)
}

/** Reads what a backfill copies from one outbox. The check and the copy both read through here, so the copy is checked again. */
export async function* copiesOf(snapshot: SqlSession, backfill: Backfill): AsyncGenerator<Copy[]> {
  const { outbox, topic, query, since } = backfill
  if (query === undefined && since === undefined) await requireWholePast(snapshot, backfill)
  const session = query === undefined ? snapshot : explainingQuery(snapshot)
  const columns = query === undefined ? [] : await columnsOf(snapshot, query)
  for await (const rows of pagesOf(session, openStatement(outbox.names, backfill, columns))) {
    const page = readCopies(topic, rows)
    if (query !== undefined) {
      for (const copy of page) checkRow(copy)
      checkHandlers(backfill, [...new Set(page.map(({ type }) => type))])
    }
    if (page.length > 0) yield page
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
