import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, sep } from 'node:path'
import { checkLoading } from './load-checks.mjs'
import { packPackages } from './pack-packages.mjs'
import { sizeOf } from './package-size.mjs'
import { runTool } from './run-tool.mjs'
import { entryPoints, fileFaults, manifestFaults } from './tarball-rules.mjs'

/**
 * Builds every package, packs the public ones for publishing, and checks the tarballs.
 *
 * @param say receives the size of each entry point
 */
export async function checkPackages(say) {
  const target = mkdtempSync(join(tmpdir(), 'inorder-pack-'))
  try {
    const tarballs = await packPackages(target)
    const wrong = []
    for (const [name, tarball] of Object.entries(tarballs)) {
      wrong.push(await lintTarball(tarball), await checkContent(name, tarball, join(target, 'node_modules', name), say))
    }
    wrong.push(await checkLoading(target))
    return wrong.join('')
  } finally {
    rmSync(target, { recursive: true, force: true })
  }
}

/** Checks the tarball, not the folder, because packing changes the exports and the workspace versions. */
async function lintTarball(tarball) {
  const lint = await runTool('publint', [tarball, '--strict'])
  const types = await runTool('attw', ['--no-color', tarball])
  return lint + types
}

async function checkContent(name, tarball, target, say) {
  mkdirSync(target, { recursive: true })
  const problem = await runTool('tar', ['-xzf', tarball, '-C', target, '--strip-components=1'])
  if (problem !== '') return problem
  const files = readFolder(target)
  const manifest = JSON.parse(files.get('package.json'))
  const faults = [...fileFaults(files), ...manifestFaults(manifest)]
  for (const entry of entryPoints(manifest)) {
    const { plain, minified, gzipped } = await sizeOf(target, `${entry.file}.js`)
    say(`  ${entry.name}: ${kilobytes(plain)}, ${kilobytes(minified)} minified, ${kilobytes(gzipped)} after gzip`)
  }
  return faults.map((fault) => `${name}: ${fault}\n`).join('')
}

function kilobytes(bytes) {
  return `${(bytes / 1000).toFixed(1)} kB`
}

/** The text of every file by its path, with / on every system. */
function readFolder(folder) {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  return new Map(
    entries.map((entry) => {
      const path = join(entry.parentPath, entry.name)
      return [
        path
          .slice(folder.length + 1)
          .split(sep)
          .join('/'),
        readFileSync(path, 'utf8'),
      ]
    }),
  )
}
