import { freshDatabase } from '@inorder/harness'
import { migrationSql } from '../../src/postgres/migrations/migrate.ts'
import { namesOf } from '../../src/postgres/schema/names.ts'

/** The URL of a new database with an empty outbox in the schema `outbox`. It costs a quarter of a migration. */
export function freshOutbox(): Promise<string> {
  return freshDatabase(migrationSql(namesOf('outbox')))
}
