import type { Statement } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { originSql, unsentOrigin } from '../../postgres/schema/origin.sql.ts'
import { isEventSql } from '../../postgres/schema/rows.sql.ts'

/** A topic with its origin in an outbox, or with one of the origins from which an inbox has had it since its latest backfill. */
export interface OriginFacts {
  readonly topic: string
  readonly origin: string
}

type Kind = { readonly isInbox: boolean }

const tableOf = (names: Names, { isInbox }: Kind): string =>
  isInbox ? `${names.quotedSchema}.origins` : names.table('beginnings')

/** Has a row if the schema has its table of origins, and this role may read that table. Reads the catalog. */
export function mayListOriginsStatement(names: Names, kind: Kind): Statement {
  return { text: "select 1 where has_table_privilege(to_regclass($1::text), 'select')", values: [tableOf(names, kind)] }
}

/** Lists `OriginFacts` by topic. No parameters. It reads one small table. Locks: none. */
export function listOriginsStatement(names: Names, kind: Kind): Statement {
  const text = `select jsonb_build_object('topic', topic, 'origin', origin)
from (select distinct topic, ${kind.isInbox ? 'origin' : `${originSql} origin`} from ${tableOf(names, kind)}) known
where ${isEventSql} and origin not like '${unsentOrigin('%')}' order by topic, origin`
  return { text, values: [] }
}
