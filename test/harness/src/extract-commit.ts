import { mkdtemp, readFile, realpath, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { runCommand } from './run-program.ts'

/** The commit of the latest release, with which tests and benchmarks compare the working tree. */
export const latestRelease = '2f20a672'

/** The sources of a released `@inorder/core`, in their own folder. */
export interface ReleasedCore extends AsyncDisposable {
  readonly commit: string
  readonly entry: string
  /** Returns the URL of another entry point, such as `./consumer`. */
  readonly entryOf: (name: string) => string
  /** Options of node that make a process import this version as `@inorder/core`. */
  readonly nodeOptions: readonly string[]
}

/** Writes these paths of a commit to a new folder, or all of its files. */
export async function extractCommit(commit: string, ...paths: readonly string[]): Promise<string> {
  const folder = await mkdtemp(join(await realpath(tmpdir()), 'inorder-released-'))
  const archive = join(folder, 'release.tar')
  await runCommand('git', ['archive', '-o', archive, commit, ...paths])
  await runCommand('tar', ['-xf', archive, '-C', folder])
  return folder
}

export async function extractReleasedCore(commit: string): Promise<ReleasedCore> {
  const folder = await extractCommit(commit, 'packages/core/src', 'packages/core/package.json')
  const manifest = pathToFileURL(join(folder, 'packages/core/package.json'))
  const { exports } = JSON.parse(await readFile(manifest, 'utf8')) as {
    exports: Record<string, Record<string, string>>
  }
  const entryOf = (name: string): string => new URL(exports[name]?.['@inorder/source'] ?? name, manifest).href
  const entry = entryOf('.')
  const replacement = String(new URLSearchParams({ from: '@inorder/core', to: entry }))
  return {
    commit,
    entry,
    entryOf,
    nodeOptions: ['--import', new URL(`./replace-module.mjs?${replacement}`, import.meta.url).href],
    [Symbol.asyncDispose]: () => rm(folder, { recursive: true }),
  }
}
