import { writeFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { createOutbox, fromPg } from '@inorder/core'
import { forgetShellServers, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { cliPage } from './reference-pages/cli-page.ts'
import { errorsPage } from './reference-pages/errors-page.ts'
import { optionsPage } from './reference-pages/options-page.ts'
import { schemaPage } from './reference-pages/schema-page.ts'

// `npm run generate:reference` writes the pages of docs/reference that come from sources and migrations. It starts a private
// PostgreSQL.

const folder = fileURLToPath(new URL('../docs/reference/', import.meta.url))

async function write(name: string, text: string): Promise<void> {
  await writeFile(`${folder}${name}`, text)
  console.log(`written: docs/reference/${name}`)
}

await write('cli.md', cliPage())
await write('errors.md', errorsPage())
await write('options.md', optionsPage())
forgetShellServers()
const server = await startPostgres()
const pool = new pg.Pool({ connectionString: server.url() })
try {
  await createOutbox({ client: fromPg(pool) }).migrate()
  await write('sql-schema.md', await schemaPage(pool, 'outbox'))
} finally {
  await pool.end()
  await server.stop()
}
