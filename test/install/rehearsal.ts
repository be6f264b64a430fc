// A complete release, on a private registry: the steps of a maintainer, and then those of a user.
import { deepStrictEqual, rejects, strictEqual } from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { type ProgramEnd, startPostgres, startRedis, startVerdaccio } from '@inorder/harness'
import { moveRecipe, printedCommands } from './first-publish.ts'
import { installBlock } from './readme-install.ts'
import { isReleaseDue } from './release-decision.ts'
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

  const first = await publishFirst(steps, repository)
  await steps.take("follow the README's new install command in an empty folder", async () => {
    await moveRecipe(repository.folder)
    await shop.run('sh', ['-ec', installBlock('npm install @inorder/', repository.folder)])
    return expectVersion(shop, first)
  })
  await steps.take('add TypeScript to the project', () => install(shop, first))
  await useAsProgram(steps, shop, addresses)

  const upgraded = await addresses()
  await steps.take(`leave events behind on ${first}`, () => leaveBehind(shop, upgraded))
  const next = await publishNext(steps, repository)
  if (next === first) throw new Error(`A changeset did not change the version ${first}.`)
  await steps.take(`upgrade to ${next}`, () => install(shop, next))
  await steps.take(`continue with ${next}`, () => goOn(shop, upgraded))
}

/** Follows steps 2 to 4 of "The first publish". */
async function publishFirst(steps: Steps, repository: RepositoryCopy): Promise<string> {
  await steps.take('push for the first time', () => push(repository, 'no release is due'))
  await steps.take('name the repository, and give the first version its number', async () => {
    await repository.type(printedCommands('pkg set'))
    return bump(repository)
  })
  await steps.take('push the first version', () => push(repository, 'no release is due'))
  await steps.take('build, pack and publish the first version', () => publish(repository))
  return (await repository.version()).version
}

/** Releases again, after two detours: a version that was set with the wrong command, and a fix before the version is published. */
async function publishNext(steps: Steps, repository: RepositoryCopy): Promise<string> {
  await repository.addChangeset()
  await steps.take('push a changeset', () => push(repository, 'no release is due'))
  await steps.take('try to publish after changeset version alone', async () => {
    await repository.type('changeset version')
    const refusal = /cli\/src\/version\.ts\n.*relay-kafka\/package\.json\n.*npm run bump/s
    await rejects(repository.release(), refusal, 'The release must list the outdated files, and name npm run bump.')
    return 'refused'
  })
  await steps.take('run the command that the refusal names', () => bump(repository))
  await steps.take('push that version', () => push(repository, 'a release is due'))
  await repository.addChangeset()
  await steps.take('push a fix with a changeset', () => push(repository, 'no release is due'))
  await steps.take('give the next version its number', () => bump(repository))
  await steps.take('push the next version', () => push(repository, 'a release is due'))
  await steps.take('build, pack and publish the next version', () => publish(repository))
  await steps.take('push again after the release', () => push(repository, 'no release is due'))
  return (await repository.version()).version
}

async function push(repository: RepositoryCopy, expected: 'a release is due' | 'no release is due'): Promise<string> {
  await repository.push()
  const decision = (await isReleaseDue(repository.origin)) ? 'a release is due' : 'no release is due'
  if (decision !== expected) throw new Error(`The workflow wrongly decided that ${decision}.`)
  return decision
}

async function bump(repository: RepositoryCopy): Promise<string> {
  const before = await repository.version()
  await repository.bump()
  const { version, peers } = await repository.version()
  if (!peers.startsWith(`workspace:>=${version} `)) throw new Error(`The adapters of ${version} accept core ${peers}.`)
  // If changesets raised the peer ranges, a minor version of core would be a major version of all packages.
  if (version.split('.')[0] !== before.version.split('.')[0]) throw new Error(`${before.version} became ${version}.`)
  return version
}

async function publish(repository: RepositoryCopy): Promise<string> {
  const count = (await repository.release()).length
  if (count === 0) throw new Error('No package was tagged.')
  strictEqual(await repository.type('npm view @inorder/cli repository.directory'), 'packages/cli\n')
  return `${count} packages`
}

async function install(shop: Shop, version: string): Promise<string> {
  await shop.install(version)
  return expectVersion(shop, version)
}

async function expectVersion(shop: Shop, version: string): Promise<string> {
  strictEqual(await shop.run('node_modules/.bin/inorder', ['--version']), `${version}\n`)
  return `inorder --version prints ${version}`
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
