import type { Statement } from '../../contract/sql-client.ts'

/** Reads an id of the running server and the name of the database, whatever address led there. No parameters. Locks: none. */
export const databaseIdentityStatement: Statement = {
  text: 'select extract(epoch from pg_postmaster_start_time()), current_database()',
  values: [],
}
