// A complete release, on a private registry: the steps of a maintainer, and then those of a user.
import { deepStrictEqual } from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { type ProgramEnd, startPostgres, startRedis, startVerdaccio } from '@inorder/harness'
import { copyRepository, type RepositoryCopy } from './repository-copy.ts'
import { type Addresses, openShop, type Shop } from './shop.ts'
import { createSteps, type Steps } from './steps.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))

async function rehearse(steps: Steps): Promise<void> {
  await using registry = await startVerdaccio()
  await using postgres = await startPostgres()
  await using redis = await startRedis({ appendOnly: true })
  // Verdaccio accepts packages from everyone, but npm publishes only with a token.
  const npmrc = `@inorder:registry=${registry.url}\n${registry.url.replace('http:', '')}:_authToken=anyone\n`
  await using repository = await copyRepository(root, npmrc)
  await using shop = await openShop(npmrc)

  let databases = 0
  /** Addresses of an empty database and an empty Redis for each program. */
  const addresses = async (): Promise<Addresses> => ({
    databaseUrl: await postgres.createDatabase(),
    redisUrl: `${redis.url}/${databases++}`,
  })

  const first = await publish(steps, repository, 'first')
  await steps.take('install core and relay-redis-streams in an empty folder', () => install(shop, first))
  await useAsProgram(steps, shop, addresses)

  const upgraded = await addresses()
  await steps.take(`leave events behind on ${first}`, () => leaveBehind(shop, upgraded))
  await repository.addChangeset()
  const next = await publish(steps, repository, 'next')
  if (next === first) throw new Error(`A changeset did not change the version ${first}.`)
  await steps.take(`upgrade to ${next}`, () => install(shop, next))
  await steps.take(`continue with ${next}`, () => goOn(shop, upgraded))
}

async function publish(steps: Steps, repository: RepositoryCopy, title: 'first' | 'next'): Promise<string> {
  let { version } = await repository.version()
  await steps.take(`give the ${title} version its number`, async () => {
    await repository.bump()
    const after = await repository.version()
    if (!after.peers.startsWith(`workspace:>=${after.version} `))
      throw new Error(`The adapters of ${after.version} accept core ${after.peers}.`)
    // If changesets raised the peer ranges, a minor version of core would be a major version of all packages.
    if (after.version.split('.')[0] !== version.split('.')[0]) throw new Error(`${version} became ${after.version}.`)
    version = after.version
    return version
  })
  await steps.take(`build, pack and publish the ${title} version`, async () => {
    const count = (await repository.release()).length
    if (count === 0) throw new Error('No package was tagged.')
    return `${count} packages`
  })
  return version
}

async function install(shop: Shop, version: string): Promise<string> {
  await shop.install(version)
  return version
}

async function writeFirstEvents(shop: Shop, program: string, addresses: Addresses): Promise<string> {
  const output = await shop.run('node', [program], addresses)
  deepStrictEqual(JSON.parse(output), { ok: true, events: 6, keys: 2 })
  return '6 events of 2 keys, in order'
}

async function useAsProgram(steps: Steps, shop: Shop, addresses: () => Promise<Addresses>): Promise<void> {
  const run = (program: string) => async (): Promise<string> => writeFirstEvents(shop, program, await addresses())
  await steps.take('run an ES module', run('first-events.mjs'))
  await steps.take('run a program with require()', run('first-events.cjs'))
  await steps.take('check the types of a TypeScript program', async () => {
    const strict = ['--strict', '--exactOptionalPropertyTypes', '--skipLibCheck', 'false', '--target', 'es2022']
    const tsc = ['tsc', 'first-events.ts', '--types', 'node', ...strict]
    await shop.run('npx', [...tsc, '--module', 'esnext', '--moduleResolution', 'bundler', '--noEmit'])
    await shop.run('npx', [...tsc, '--module', 'nodenext'])
    return 'strict, without skipLibCheck, for Node and for a bundler'
  })
  await steps.take('run the output of the TypeScript compiler', run('first-events.js'))
}

/** The program kills itself, so its end is not a failure. */
async function leaveBehind(shop: Shop, addresses: Addresses): Promise<string> {
  const ended = await shop.run('node', ['before-upgrade.mjs'], addresses).then(
    () => undefined,
    (error: unknown) => (error as Error).cause as ProgramEnd,
  )
  if (ended?.how !== 'SIGKILL')
    throw new Error('The program of the previous version ended too early.', { cause: ended })
  return 'one key partly published, one not at all, one published without a stored outcome'
}

async function goOn(shop: Shop, addresses: Addresses): Promise<string> {
  const seen: unknown = JSON.parse(await shop.run('node', ['after-upgrade.mjs'], addresses))
  deepStrictEqual(seen, {
    beforehand: 4,
    ok: true,
    again: 2,
    arrived: {
      'half-way': ['placed', 'paid', 'sent', 'returned', 'refunded'],
      'sent-but-unknown': ['placed', 'paid', 'sent'],
      'never-sent': ['placed', 'paid', 'sent'],
    },
  })
  return '11 events of 3 keys, in order; 2 sent again'
}

const steps = createSteps(console.log)
try {
  await rehearse(steps)
  console.table(steps.table())
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}
