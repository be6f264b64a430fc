import type { SqlSession } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import {
  readRetentions,
  readWishAccess,
  type Retentions,
  retentionsStatement,
  wishAccessStatement,
} from '../../postgres/retention/retentions.sql.ts'

/** Rejects with 42501 if wishes are stored that the role may not read. */
export async function knownRetentions(session: SqlSession, names: Names): Promise<Retentions> {
  const { readable } = readWishAccess((await session.run(wishAccessStatement(names))).rows)
  return readRetentions((await session.run(retentionsStatement(names, readable))).rows)
}
