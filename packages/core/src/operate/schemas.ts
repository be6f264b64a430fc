import type { SqlSession } from '../contract/sql-client.ts'
import { type FoundSchema, type Vocabulary, vocabularyOf } from '../postgres/schema/vocabulary.ts'
import { findSchemaStatement, listSchemasStatement, readListedSchemas } from '../postgres/schema/schemas.sql.ts'
import type { Names } from '../postgres/schema/names.ts'
import type { RowSource } from '../postgres/schema/rows.sql.ts'

/** Whether a schema is an outbox or an inbox, and the words for it. */
export async function readVocabulary(session: SqlSession, { schema }: Names): Promise<Vocabulary & RowSource> {
  const { rows } = await session.run(findSchemaStatement(schema))
  const terms = vocabularyOf(readListedSchemas(rows)[0] ?? { schema })
  return terms.isInbox && rows[0]?.[2] === 't' ? { ...terms, hasStarts: true } : terms
}

export async function listSchemas(session: SqlSession, patterns: readonly string[]): Promise<FoundSchema[]> {
  return readListedSchemas((await session.run(listSchemasStatement(patterns))).rows)
}
