import { readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import { createServerFolder, runCommand } from '@inorder/harness'
import { copyWorkingTree } from '../mutants/working-copy.ts'
import { commitAll } from './commit-all.ts'
import { printedCommands } from './first-publish.ts'

interface Manifest {
  readonly name: string
  readonly version: string
  readonly private?: boolean
  readonly peerDependencies?: Readonly<Record<string, string>>
}

/** The repository in a separate folder, from which a version is published as by the release workflow. */
export interface RepositoryCopy extends AsyncDisposable {
  readonly folder: string
  /** This folder stands in for GitHub. It has a checkout of `main`, and only the commits and tags that were pushed. */
  readonly origin: string
  /** Runs commands in the copy, and resolves with their output. */
  type(commands: string): Promise<string>
  /** Commits all changes, and pushes them without tags. */
  push(): Promise<void>
  /** The version of all public packages, and their peer range of core. @throws Error when they differ. */
  version(): Promise<{ readonly version: string; readonly peers: string }>
  /** Adds a changeset for the next version. */
  addChangeset(): Promise<void>
  /** Sets the version of every package from the changesets. */
  bump(): Promise<void>
  /** Publishes as a maintainer does the first time, and resolves with the tags that this made. */
  release(): Promise<string[]>
}

/** @param npmrc registry and credentials for publishing */
export async function copyRepository(root: string, npmrc: string): Promise<RepositoryCopy> {
  const copy = await copyWorkingTree(root)
  const { folder } = copy
  await writeFile(join(folder, '.npmrc'), npmrc)
  // The copy links the installed packages, so it must not install them again after a bump has changed the lock file.
  await writeFile(join(folder, 'tools/bootstrap.mjs'), '')
  const path = [join(root, 'node_modules', '.bin'), process.env.PATH].join(delimiter)
  const type = (commands: string): Promise<string> =>
    runCommand('sh', ['-ec', commands], { cwd: folder, env: { PATH: path } })
  const origin = createServerFolder('origin').path
  await type(`git init --initial-branch=main '${origin}'
git -C '${origin}' config receive.denyCurrentBranch updateInstead
git init --initial-branch=main
git remote add origin '${origin}'`)
  return {
    folder,
    origin,
    type,
    async push() {
      await commitAll(folder)
      await type('git push --no-follow-tags origin main')
    },
    async version() {
      const manifests = (await manifestsIn(folder)).filter((manifest) => manifest.private !== true)
      return {
        version: theOnly(manifests.map(({ version }) => version)),
        peers: theOnly(manifests.flatMap(({ peerDependencies }) => peerDependencies?.['@inorder/core'] ?? [])),
      }
    },
    async addChangeset() {
      await writeFile(join(folder, '.changeset', 'rehearsal.md'), '---\n"@inorder/core": minor\n---\n\nA rehearsal.\n')
    },
    async bump() {
      await type('npm run bump')
      // This fails if the lock file no longer agrees with the manifests.
      await type('pnpm install --frozen-lockfile --lockfile-only --trust-lockfile --offline')
    },
    async release() {
      await type(printedCommands('npm run release'))
      return (await runCommand('git', ['tag', '--points-at=HEAD'], { cwd: origin })).match(/\S+/g) ?? []
    },
    async [Symbol.asyncDispose]() {
      await copy[Symbol.asyncDispose]()
      await rm(origin, { recursive: true, force: true })
    },
  }
}

async function manifestsIn(folder: string): Promise<Manifest[]> {
  const names = await readdir(join(folder, 'packages'))
  const files = names.map((name) => readFile(join(folder, 'packages', name, 'package.json'), 'utf8'))
  return (await Promise.all(files)).map((content) => JSON.parse(content) as Manifest)
}

function theOnly(values: readonly string[]): string {
  const [value, ...others] = new Set(values)
  if (value === undefined || others.length > 0)
    throw new Error(`The packages differ: ${[...new Set(values)].join(', ')}.`)
  return value
}
