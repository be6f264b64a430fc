import { readdir, readFile, writeFile } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import { runCommand } from '@inorder/harness'
import { copyWorkingTree } from '../mutants/working-copy.ts'
import { commitAll } from './commit-all.ts'

interface Manifest {
  readonly name: string
  readonly version: string
  readonly private?: boolean
  readonly peerDependencies?: Readonly<Record<string, string>>
}

/** The repository in a separate folder, from which a version is published as by the release workflow. */
export interface RepositoryCopy extends AsyncDisposable {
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
  const run = (args: readonly string[]): Promise<string> =>
    runCommand('npm', args, { cwd: folder, env: { PATH: path } })
  return {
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
      await run(['run', 'bump'])
      // This fails if the lock file no longer agrees with the manifests.
      const check = ['install', '--frozen-lockfile', '--lockfile-only', '--trust-lockfile', '--offline']
      await runCommand('pnpm', check, { cwd: folder, env: { PATH: path } })
    },
    async release() {
      await commitAll(folder)
      await run(['run', 'release', '--', '--first'])
      return (await runCommand('git', ['tag', '--points-at=HEAD'], { cwd: folder })).match(/\S+/g) ?? []
    },
    [Symbol.asyncDispose]: () => copy[Symbol.asyncDispose](),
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
