import { createMigrator, fromKnex } from '@inorder/core'
import type { Knex } from 'knex'

// The migrator begins its own transactions.
export const config = { transaction: false }

export async function up(knex: Knex): Promise<void> {
  const migrator = createMigrator({ client: fromKnex(knex), schema: 'outbox', kind: 'outbox' })
  await migrator.migrate()
}

export async function down(): Promise<void> {
  // There is nothing to undo, because older versions of Inorder run on the newer tables.
}
