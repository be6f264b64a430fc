import {
  checkOptions,
  choiceOption,
  connectorOption,
  refuseProblems,
  required,
  schemaOption,
} from '../../kit/option-table.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'
import { namesOf } from '../schema/names.ts'
import { migrate, type MigrateOptions, type MigrationResult, migrationSql, missingSql } from './migrate.ts'
import { historyOf, kindProblems, type SchemaKind } from './schema-kind.ts'

export interface MigratorOptions {
  /** The PostgreSQL client, such as `fromPg(pool)`. */
  readonly client: SqlConnector
  /**
   * The PostgreSQL schema to migrate. Its name can have up to 63 bytes. The inbox of a consumer named `billing` is the
   * schema `inbox_billing`.
   */
  readonly schema: string
  /**
   * Whether the schema is an `'outbox'` or the `'inbox'` of a consumer. Never pass `'inbox'` for an outbox that you use: the
   * migration turns it into an inbox, and relays then refuse it.
   */
  readonly kind: SchemaKind
}

/** The migration steps of one schema, for a deployment that has no outbox or consumer at hand. */
export interface Migrator {
  /** As `migrate` of an outbox or a consumer. */
  migrate(options?: MigrateOptions): Promise<MigrationResult>
  /** All steps as text. It does not connect. */
  migrationSql(): string
  /** The steps that `migrate` would run, as text; empty if none is missing. Changes nothing. */
  missingSql(options?: Omit<MigrateOptions, 'waitMs'>): Promise<string>
}

/**
 * Creates, upgrades and prints an outbox or an inbox.
 *
 * @throws OutboxError OPTIONS_INVALID
 */
export function createMigrator(options: MigratorOptions): Migrator {
  checkOptions('createMigrator', options, {
    client: required(connectorOption()),
    schema: required(schemaOption()),
    kind: required(choiceOption('inbox', 'outbox')),
  })
  const { client, schema, kind } = options
  refuseProblems('createMigrator', kindProblems(schema, kind))
  const [names, steps] = [namesOf(schema), historyOf(kind)]
  return {
    migrate: (given = {}) => migrate(client, names, given, { steps, outboxInUse: 'convert' }),
    migrationSql: () => migrationSql(names, steps),
    missingSql: (given = {}) => missingSql(client, names, given, steps),
  }
}
