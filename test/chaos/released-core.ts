import { execFile, spawnSync } from 'node:child_process'
import { mkdtemp, realpath, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { lacking } from '@inorder/harness'

export const latestRelease = 'c042da9e'
/** The commit of each release, the oldest first. */
export const releases = ['f8c6282', '03a5604', latestRelease] as const
const repository = fileURLToPath(new URL('../..', import.meta.url))

/** False in a shallow clone, with one line that explains how to get the commit. */
export function hasReleasedCores(): boolean {
  const missing = releases.find(
    (commit) => spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: repository }).status !== 0,
  )
  return missing === undefined || lacking(`The released commit ${missing} is missing: git fetch --unshallow`)
}

/** The sources of a released `@inorder/core`, in their own folder. */
export interface ReleasedCore extends AsyncDisposable {
  readonly commit: string
  readonly entry: string
  /** Options of node that make a process import this version as `@inorder/core`. */
  readonly nodeOptions: readonly string[]
}

/** Writes these paths of a commit to a new folder, or all of its files. */
export async function extractCommit(commit: string, ...paths: readonly string[]): Promise<string> {
  const folder = await mkdtemp(join(await realpath(tmpdir()), 'inorder-released-'))
  const archive = join(folder, 'release.tar')
  const run = promisify(execFile)
  await run('git', ['archive', '-o', archive, commit, ...paths], { cwd: repository })
  await run('tar', ['-xf', archive, '-C', folder])
  return folder
}

export async function extractReleasedCore(commit: string): Promise<ReleasedCore> {
  const folder = await extractCommit(commit, 'packages/core/src', 'packages/core/package.json')
  const entry = pathToFileURL(join(folder, 'packages/core/src/index.ts')).href
  const replacement = String(new URLSearchParams({ from: '@inorder/core', to: entry }))
  return {
    commit,
    entry,
    nodeOptions: ['--import', new URL(`./replace-module.mjs?${replacement}`, import.meta.url).href],
    [Symbol.asyncDispose]: () => rm(folder, { recursive: true }),
  }
}
