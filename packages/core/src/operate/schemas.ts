import type { SqlSession } from '../contract/sql-client.ts'
import { type FoundSchema, type Vocabulary, vocabularyOf } from '../postgres/schema/vocabulary.ts'
import { findSchemaStatement, listSchemasStatement, readListedSchemas } from '../postgres/schema/schemas.sql.ts'
import type { Names } from '../postgres/schema/names.ts'

/** Whether a schema is an outbox or an inbox, and the words for it. */
export async function readVocabulary(session: SqlSession, { schema }: Names): Promise<Vocabulary> {
  const [found] = readListedSchemas((await session.run(findSchemaStatement(schema))).rows)
  return vocabularyOf(found ?? { schema })
}

export async function listSchemas(session: SqlSession, patterns: readonly string[]): Promise<FoundSchema[]> {
  return readListedSchemas((await session.run(listSchemasStatement(patterns))).rows)
}
