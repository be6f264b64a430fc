import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { runCommand } from '@inorder/harness'
import { packPackages } from '../pack-packages.mjs'

/** What several installations have in common. */
export interface SharedDownloads {
  /** The file of each package, by its name. */
  readonly tarballs: Readonly<Record<string, string>>
  /** A new folder for the cache of npm. Nothing in it can be outdated, so npm asks the registry only once about each package. */
  readonly cache: string
}

export interface InstalledExample extends Disposable {
  readonly folder: string
}

/** What an installation or its user has added to the folder of an example. */
const notCopied = new Set(['node_modules', 'generated', '.env'])

/**
 * Copies an example out of this repository, unchanged, and installs it with npm and the tarballs, as a user would.
 * Without `shared`, it packs the tarballs itself.
 */
export async function installPacked(
  example: string,
  say: (line: string) => void,
  shared?: SharedDownloads,
): Promise<InstalledExample> {
  const place = mkdtempSync(join(tmpdir(), 'inorder-example-'))
  const remove = (): void => rmSync(place, { recursive: true, force: true })
  try {
    if (shared === undefined) say('Packing …')
    const tarballs = shared?.tarballs ?? (await packPackages(join(place, 'packages')))
    const folder = join(place, basename(example))
    cpSync(example, folder, { recursive: true, filter: (path) => !notCopied.has(basename(path)) })
    say('Installing …')
    const files = dependenciesOf(folder).flatMap((name) => tarballs[name] ?? [])
    const options = ['--no-audit', '--no-fund', '--loglevel=error']
    if (shared !== undefined) options.push('--cache', shared.cache, '--prefer-offline')
    await runCommand('npm', ['install', ...options, ...files], { cwd: folder })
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
