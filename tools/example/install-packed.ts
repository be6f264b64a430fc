import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { packPackages } from '../pack-packages.mjs'
import { runTool } from '../run-tool.mjs'

/** The file of each package, by its name. */
export type Tarballs = Readonly<Record<string, string>>

export interface InstalledExample extends Disposable {
  readonly folder: string
}

/** What an installation or its user has added to the folder of an example. */
const notCopied = new Set(['node_modules', 'generated', '.env'])

/**
 * Copies an example out of this repository, unchanged, and installs it with npm and the tarballs, as a user would.
 *
 * @param packed tarballs from an earlier `packPackages`. Default: it packs them.
 */
export async function installPacked(
  example: string,
  say: (line: string) => void,
  packed?: Tarballs,
): Promise<InstalledExample> {
  const place = mkdtempSync(join(tmpdir(), 'inorder-example-'))
  const remove = (): void => rmSync(place, { recursive: true, force: true })
  try {
    if (packed === undefined) say('Packing …')
    const tarballs: Tarballs = packed ?? (await packPackages(join(place, 'packages')))
    const folder = join(place, basename(example))
    cpSync(example, folder, { recursive: true, filter: (path) => !notCopied.has(basename(path)) })
    say('Installing …')
    const files = dependenciesOf(folder).flatMap((name) => tarballs[name] ?? [])
    const options = ['--no-audit', '--no-fund', '--loglevel=error']
    const problem = await runTool('npm', ['install', ...options, ...files], { cwd: folder })
    if (problem !== '') throw new Error(problem)
    return { folder, [Symbol.dispose]: remove }
  } catch (error) {
    remove()
    throw error
  }
}

function dependenciesOf(folder: string): string[] {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, object>
  return Object.keys({ ...manifest.dependencies, ...manifest.devDependencies })
}
