import { execFile } from 'node:child_process'
import { readdir, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { extractCommit } from '@inorder/harness'
import { linkInstalled } from '../mutants/working-copy.ts'

export const root: string = fileURLToPath(new URL('../..', import.meta.url))
const run = promisify(execFile)

/** The files of a release in a separate folder, with the packages that the checkout has installed. */
export async function copyRelease(commit: string): Promise<{ readonly folder: string } & AsyncDisposable> {
  const folder = await extractCommit(commit)
  const manifests = (await readdir(folder, { recursive: true })).filter((file) => file.endsWith('package.json'))
  for (const file of manifests) await linkInstalled(root, folder, join(dirname(file), 'node_modules'))
  return { folder, [Symbol.asyncDispose]: () => rm(folder, { recursive: true, force: true }) }
}

export async function releasedFile(commit: string, path: string): Promise<string> {
  return (await run('git', ['show', `${commit}:${path}`], { cwd: root })).stdout
}
