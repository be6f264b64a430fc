import type { Statement } from '../../contract/sql-client.ts'

/** Reads a text that is the same for every address of one running database. No parameters. Locks: none. */
export const databaseIdentityStatement: Statement = {
  text: "select extract(epoch from pg_postmaster_start_time()) || ' ' || current_database()",
  values: [],
}
