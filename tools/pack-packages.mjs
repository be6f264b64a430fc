import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root, runTool } from './run-tool.mjs'

/** The folders of the packages that are published. */
export function publicPackages() {
  return readdirSync(join(root, 'packages'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => join(root, 'packages', entry.name))
    .filter((folder) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).private !== true)
}

let building

/**
 * Builds every package, once for this process and its children: a second build would replace files that are being packed.
 *
 * @throws Error with the output of a failed build.
 */
export async function buildPackages() {
  if (process.env.BUILT_INORDER === root) return
  building ??= runTool('turbo', ['run', 'build', '--output-logs=errors-only', '--ui=stream'])
  const problem = await building
  if (problem !== '') throw new Error(problem)
  process.env.BUILT_INORDER = root
}

/** Packs a built folder for publishing. Resolves with the tarball, the only file in `target`. */
export async function packFolder(folder, target) {
  mkdirSync(target, { recursive: true })
  const problem = await runTool('pnpm', ['pack', '--config.ignore-scripts=true', '--pack-destination', target], {
    cwd: folder,
  })
  if (problem !== '') throw new Error(problem)
  return join(target, readdirSync(target)[0])
}

/**
 * Builds and packs all public packages into `target`. Resolves with the tarball of each, by the name of its package. The release run
 * names a folder in INORDER_TARBALLS that replaces `target`, so that only its first caller packs.
 */
export async function packPackages(target) {
  await buildPackages()
  const tarballs = {}
  for (const folder of publicPackages()) {
    const { name } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    const place = join(process.env.INORDER_TARBALLS ?? target, basename(folder))
    const [packed] = existsSync(place) ? readdirSync(place) : []
    tarballs[name] = packed === undefined ? await packFolder(folder, place) : join(place, packed)
  }
  return tarballs
}
