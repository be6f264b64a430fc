import { AsyncLocalStorage } from 'node:async_hooks'
import { createHash, randomBytes } from 'node:crypto'
import type {} from './global-setup.ts'
import { createDatabase, databaseUrl, withClient } from './postgres.ts'

// This state belongs to the process, because tests call `freshDatabase` from anywhere, and a process runs one file at a time.
const ofTest = new AsyncLocalStorage<string[]>()
const ofFile: string[] = []
/** The databases whose test has ended, but which still had a session. */
const ended = new Set<string>()

/**
 * Creates a database on the run's shared PostgreSQL and returns its URL. It is empty, or has the result of `sql`: the
 * first caller runs that in a template, and every caller gets a copy. The database is dropped when the test ends. A
 * database that is taken outside a test lasts until the file ends.
 */
export async function freshDatabase(sql?: string): Promise<string> {
  // Imported when called: the demo and the benchmarks use this package too, and run without vitest.
  const { inject } = await import('vitest')
  const [server, prefix] = [inject('postgresUrl'), inject('databasePrefix')]
  const name = `${prefix}${randomBytes(6).toString('hex')}`
  const owned = ofTest.getStore() ?? ofFile
  owned.push(name)
  if (sql === undefined) return createDatabase(server, name)

  const template = `${prefix}${createHash('md5').update(sql).digest('hex')}`
  await withClient(server, async (client) => {
    // Held until this connection ends: one test process makes the template, and the others wait for it.
    await client.query('SELECT pg_advisory_lock(hashtext($1))', [template])
    const { rows } = await client.query<{ made: boolean; major: number }>(
      `SELECT EXISTS (SELECT FROM pg_database WHERE datname = $1) AS made,
        current_setting('server_version_num')::int / 10000 AS major`,
      [template],
    )
    if (rows[0]?.made !== true) {
      // It gets the name of the template when it is complete, because this process may die before that.
      await withClient(await createDatabase(server, `${name}_draft`), (draft) => draft.query(sql))
      await client.query(`ALTER DATABASE ${name}_draft RENAME TO ${template}`)
    }
    // Without it PostgreSQL writes every page to its log, which costs twice the time. Version 14 always copies files.
    const strategy = rows[0]?.major === 14 ? '' : 'STRATEGY file_copy'
    await client.query(`CREATE DATABASE ${name} TEMPLATE ${template} ${strategy}`)
  })
  return databaseUrl(server, name)
}

/** Runs a test with its hooks, and then drops the databases that they took. */
export async function dropDatabasesAfter(runTest: () => Promise<void>): Promise<void> {
  const names: string[] = []
  await ofTest.run(names, runTest)
  await drop(names)
}

export function dropDatabasesOfFile(): Promise<void> {
  return drop(ofFile.splice(0))
}

/**
 * A database that still has a session is left for the next call. `pool.end()` resolves before the server has closed the sessions,
 * and ending them by force would raise an uncaught error in the pool.
 */
async function drop(names: readonly string[]): Promise<void> {
  for (const name of names) ended.add(name)
  if (ended.size === 0) return
  const { inject } = await import('vitest')
  await withClient(inject('postgresUrl'), async (client) => {
    const { rows } = await client.query<{ name: string }>(
      `SELECT name FROM unnest($1::text[]) name
       WHERE NOT EXISTS (SELECT FROM pg_stat_activity WHERE datname = name AND backend_type = 'client backend')`,
      [[...ended]],
    )
    for (const { name } of rows) {
      await client.query(`DROP DATABASE IF EXISTS ${name} WITH (FORCE)`)
      ended.delete(name)
    }
  })
}
