import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { createOutbox, fromPg } from '../../src/index.ts'

/** All migrations of the schema `outbox`. The pool never connects. */
export const outboxSql = createOutbox({ client: fromPg(new pg.Pool()) }).migrationSql()

/** The URL of a new database with an empty outbox in the schema `outbox`. It costs a quarter of a migration. */
export function freshOutbox(): Promise<string> {
  return freshDatabase(outboxSql)
}
