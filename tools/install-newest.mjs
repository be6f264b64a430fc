// Installs the newest version of each peer dependency and database library, even if it is outside the supported range. This
// rewrites the catalog, the lock file and the examples' package.json files, so run it in a clone that you can throw away.
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'

const root = new URL('../', import.meta.url)
const manifestOf = (folder) => JSON.parse(readFileSync(new URL(`${folder}/package.json`, root), 'utf8'))

const peers = readdirSync(new URL('packages', root))
  .flatMap((name) => Object.keys(manifestOf(`packages/${name}`).peerDependencies ?? {}))
  .filter((name) => !name.startsWith('@inorder/'))
  // The packages of a scope, such as @nestjs, work only with each other's matching versions.
  .map((name) => name.replace(/\/.*/, '/*'))

/** Core supports these without naming them as peers. Prisma and MikroORM are left out, because each major has its own test setup. */
const databaseLibraries = ['pg', 'postgres', 'drizzle-orm', 'kysely', 'knex', 'sequelize', 'typeorm']

const update = ['update', '--recursive', '--latest', ...new Set(peers), ...databaseLibraries]
execFileSync('npx', ['--yes', manifestOf('.').packageManager, ...update], { cwd: root, stdio: 'inherit' })
execFileSync('git', ['--no-pager', 'diff', '--unified=0', 'pnpm-workspace.yaml'], { cwd: root, stdio: 'inherit' })
