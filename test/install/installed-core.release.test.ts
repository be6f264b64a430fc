import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freshDatabase, runCommand } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { packPackages } from '../../tools/pack-packages.mjs'
import { root } from '../../tools/run-tool.mjs'

/** An npm install took 140 s while other tests kept the machine busy. */
const installMs = 300_000

/** The last two majors of the database libraries. Before 1.0 a minor version counts as a major. */
const libraries = {
  older: [
    'typeorm@0.3',
    '@prisma/client@6',
    'knex@2',
    'drizzle-orm@0.44',
    'kysely@0.27',
    '@mikro-orm/core@5',
    '@mikro-orm/postgresql@5',
  ],
  newer: [
    'typeorm@1',
    '@prisma/client@7',
    'knex@3',
    'drizzle-orm@0.45',
    'kysely@0.28',
    '@mikro-orm/core@6',
    '@mikro-orm/postgresql@6',
  ],
}
/** Their major before this one is years old. */
const inBoth = ['postgres@3', 'sequelize@6', 'pg@8']

const publishOne = `
async function publishOne() {
  const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
  const outbox = createOutbox({ client: fromPg(pool) })
  await outbox.migrate()
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'order-1', payload: { total: 10 } }))
  const payloads = []
  const publisher = handlerPublisher({ orders: async ({ payload }) => void payloads.push(Buffer.from(payload).toString()) })
  await outbox.relay({ publisher }).drain()
  await outbox.close()
  await pool.end()
  return payloads.join()
}
`
const service = `
import { createOutbox, fromPg } from '@inorder/core'
import { handlerPublisher } from '@inorder/core/handlers'
import pg from 'pg'
${publishOne}
publishOne().then(console.log)
`
const jestTest = `
const { createOutbox, fromPg } = require('@inorder/core')
const { handlerPublisher } = require('@inorder/core/handlers')
const pg = require('pg')
${publishOne}
test('publishes an event', async () => expect(await publishOne()).toBe('{"total":10}'))
`

describe('the packed core', () => {
  let place = ''
  let tarball = ''

  beforeAll(async () => {
    place = await mkdtemp(join(tmpdir(), 'inorder-installed-'))
    tarball = (await packPackages(join(place, 'packed')))['@inorder/core'] ?? ''
  }, installMs)

  afterAll(() => rm(place, { recursive: true, force: true }), installMs)

  /** Creates a project, installs core and `packages` in it, and resolves with its folder. */
  async function install(name: string, packages: readonly string[], ...options: readonly string[]): Promise<string> {
    const cwd = join(place, name)
    await mkdir(cwd)
    await writeFile(join(cwd, 'package.json'), '{ "private": true }\n')
    // Without --prefer-offline, which may take an older release from the cache.
    const always = ['--no-audit', '--no-fund', '--ignore-scripts']
    await runCommand('npm', ['install', ...always, ...options, tarball, ...packages], { cwd })
    return cwd
  }

  for (const [age, packages] of Object.entries(libraries)) {
    test(`installs next to the ${age} major of each database library`, { timeout: installMs }, async () => {
      // npm refuses conflicting peer dependencies before it downloads anything.
      await install(age, [...packages, ...inBoth], '--package-lock-only')
    })
  }

  describe('in a service', () => {
    let cwd = ''

    beforeAll(async () => {
      cwd = await install('service', ['pg@8', 'jest'])
      await writeFile(join(cwd, 'service.mjs'), service)
      await writeFile(join(cwd, 'service.test.js'), jestTest)
    }, installMs)

    for (const [format, file] of Object.entries({ esm: 'bundle.mjs', cjs: 'bundle.cjs' })) {
      test(`publishes an event when esbuild has bundled it as ${format}`, async () => {
        const esbuild = join(root, 'node_modules', '.bin', 'esbuild')
        // esbuild cannot put the require() calls of pg into an ES module.
        const options = ['--bundle', '--platform=node', '--external:pg', `--format=${format}`, `--outfile=${file}`]
        await runCommand(esbuild, ['service.mjs', ...options], { cwd })
        const env = { DATABASE_URL: await freshDatabase() }
        expect(await runCommand('node', [file], { cwd, env })).toBe('{"total":10}\n')
      })
    }

    test('publishes an event in a test under Jest with default settings', async () => {
      const env = { DATABASE_URL: await freshDatabase() }
      await runCommand('npx', ['jest'], { cwd, env })
    })
  })
})
