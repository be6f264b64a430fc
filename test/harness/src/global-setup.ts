import { randomBytes } from 'node:crypto'
import type { TestProject } from 'vitest/node'
import { fetchServers } from './fetch-servers.ts'
import { dropDatabases, startPostgres } from './postgres.ts'
import { givenUrl } from './require-server.ts'

declare module 'vitest' {
  export interface ProvidedContext {
    /** One server for the whole run. A test file creates its own database with `freshDatabase()`. */
    postgresUrl: string
    /** How the names of this run's databases begin. */
    databasePrefix: string
  }
}

/**
 * Gives a project's tests one PostgreSQL: the one in INORDER_TEST_POSTGRES, else a private one. A project whose name
 * ends with a version of PostgreSQL always has a private server of that version.
 */
export async function setup(project: TestProject): Promise<() => Promise<void>> {
  // INORDER_REQUIRE=all needs every server. Fetch them here, where no test has a time limit. The quick tier uses none of them.
  if (process.env.INORDER_REQUIRE === 'all' && project.name !== 'quick') await fetchServers()
  const databasePrefix = `inorder_${randomBytes(4).toString('hex')}_`
  project.provide('databasePrefix', databasePrefix)
  const major = ([14, 19] as const).find((each) => project.name.endsWith(`postgres-${each}`))
  const given = major === undefined ? givenUrl('postgres') : undefined
  if (given !== undefined) {
    project.provide('postgresUrl', given)
    return () => dropDatabases(given, databasePrefix)
  }
  // Autovacuum would change the statistics under a test, and its visits would delay the drop of a database. By default the
  // write-ahead log could take 1 GB of the temporary folder.
  const server = await startPostgres({
    settings: { autovacuum_naptime: '1d', max_wal_size: '96MB' },
    ...(major && { major }),
  })
  project.provide('postgresUrl', server.url())
  return () => server.stop()
}
