import type { Names } from '../schema/names.ts'
import type { Migration } from './migration.ts'

/**
 * Sets how a subscriber finds the rows of the two tables without a primary key. Without it PostgreSQL refuses every
 * UPDATE and DELETE as soon as a publication includes the table, and `for all tables` does: no relay can start and no
 * pause can end. FULL and not an index, because each of their unique keys has a nullable column.
 */
export const replicaIdentity: Migration = {
  name: '0005-replica-identity',
  statements: (names: Names) => [
    `alter table ${names.table('group_topics')} replica identity full`,
    `alter table ${names.table('holds')} replica identity full`,
  ],
}
