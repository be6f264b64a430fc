import type { SqlSession } from '../../../contract/sql-client.ts'
import { withReading } from '../../reading.ts'
import type { Backfill } from '../backfill-parts.ts'
import { interruptible } from '../interruptible.ts'
import { refuse } from '../refuse.ts'
import { allowSilenceStatement } from '../transaction.sql.ts'
import { readAllStatement, uncoveredStatement } from './snapshots.sql.ts'

/** Runs `work` on one snapshot of a producer's database, or refuses a snapshot that could lack rows. */
export function withSnapshot<T>({ outbox, signal }: Backfill, work: (snapshot: SqlSession) => Promise<T>): Promise<T> {
  return withReading(outbox, outbox, (session) =>
    interruptible(outbox, session, signal, async (snapshot) => {
      await snapshot.run(allowSilenceStatement(outbox.statementTimeoutMs))
      if ((await snapshot.run(readAllStatement)).rows[0]?.[0] === 't')
        refuse('The database of the outbox is a standby, which can be older than the inbox.', 'Name its primary.')
      const result = await work(snapshot)
      // This comes last, because a function in the query may lock its tables only when it is called.
      const [table, kind] = (await snapshot.run(uncoveredStatement)).rows[0] ?? []
      if (kind === 'm' || kind === 'f')
        refuse(
          `The query reads the ${kind === 'm' ? 'materialized view' : 'foreign table'} ${String(table)}, which can lack changes whose events the backfill replaces.`,
          'Read only the tables that change in the same transaction as the outbox.',
        )
      if (table !== undefined)
        refuse(
          `The table ${String(table)} was rewritten during the backfill, which may have missed its rows.`,
          'Run it again.',
        )
      return result
    }),
  )
}
