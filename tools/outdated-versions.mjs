import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './run-tool.mjs'
import { ownFiles } from './text-checks.mjs'

const read = (path) => readFileSync(join(root, path), 'utf8')

/** Each rule has the paths of some files, the text with which they name a version, and its replacement for this version. */
function rulesFor(version) {
  const nextMajor = `${Number.parseInt(version, 10) + 1}.0.0`
  return [
    [/^packages\/[^/]+\/package\.json$/, /"version": "[^"]*"/, `"version": "${version}"`],
    [/^packages\/[^/]+\/src\/(.+\/)?version\.ts$/, /version = '.*'/, `version = '${version}'`],
    // `pnpm install` would also update the lock file, but it needs the registry, and may change other entries.
    [
      /^((packages|examples)\/[^/]+\/package\.json|pnpm-lock\.yaml)$/,
      /(?<=@inorder\/[\w-]+["']:\s+(?:specifier: )?["']?)(workspace:)?>=[^"'\n]+/g,
      (_, isPeer) => (isPeer ? `workspace:>=${version} <${nextMajor}` : `>=${version}`),
    ],
  ]
}

/** Returns each file that names another version than core's package.json, together with its corrected content. */
export function outdatedVersions() {
  const rules = rulesFor(JSON.parse(read('packages/core/package.json')).version)
  return ownFiles(root).flatMap((path) => {
    const matching = rules.filter(([paths]) => paths.test(path))
    if (matching.length === 0) return []
    const content = read(path)
    const corrected = matching.reduce((text, [, pattern, replacement]) => text.replace(pattern, replacement), content)
    return corrected === content ? [] : [{ path, corrected }]
  })
}
