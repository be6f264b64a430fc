import { execFile } from 'node:child_process'
import { mkdtemp, readdir, realpath, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { linkInstalled } from '../mutants/working-copy.ts'

export const root: string = fileURLToPath(new URL('../..', import.meta.url))
const run = promisify(execFile)

/** The files of a release in a separate folder, with the packages that the checkout has installed. */
export async function copyRelease(commit: string): Promise<{ readonly folder: string } & AsyncDisposable> {
  const folder = await mkdtemp(join(await realpath(tmpdir()), 'inorder-release-'))
  const archive = join(folder, 'release.tar')
  await run('git', ['archive', '-o', archive, commit], { cwd: root })
  await run('tar', ['-xf', archive, '-C', folder])
  const manifests = (await readdir(folder, { recursive: true })).filter((file) => file.endsWith('package.json'))
  for (const file of manifests) await linkInstalled(root, folder, join(dirname(file), 'node_modules'))
  return { folder, [Symbol.asyncDispose]: () => rm(folder, { recursive: true, force: true }) }
}

export async function releasedFile(commit: string, path: string): Promise<string> {
  return (await run('git', ['show', `${commit}:${path}`], { cwd: root })).stdout
}
