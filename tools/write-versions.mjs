// This part of `npm run bump` writes the version that changesets has chosen to the other files that name it: each version.ts, the
// ranges with which packages and examples depend on our packages, and the copies of those ranges in the lock file.
// Changesets must not raise the peer ranges itself, because it would then give each adapter a new major version.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './run-tool.mjs'
import { ownFiles } from './text-checks.mjs'

const { version } = JSON.parse(readFileSync(join(root, 'packages/core/package.json'), 'utf8'))
const nextMajor = `${Number.parseInt(version, 10) + 1}.0.0`

function replaceIn(paths, pattern, replacement) {
  for (const path of ownFiles(root).filter((each) => paths.test(each)))
    writeFileSync(join(root, path), readFileSync(join(root, path), 'utf8').replace(pattern, replacement))
}

replaceIn(/^packages\/[^/]+\/src\/(.+\/)?version\.ts$/, /version = '.*'/, `version = '${version}'`)
// `pnpm install` would also update the lock file, but it needs the registry, and may change other entries.
replaceIn(
  /^((packages|examples)\/[^/]+\/package\.json|pnpm-lock\.yaml)$/,
  /(?<=@inorder\/[\w-]+["']:\s+(?:specifier: )?["']?)(workspace:)?>=[^"'\n]+/g,
  (_, isPeer) => (isPeer ? `workspace:>=${version} <${nextMajor}` : `>=${version}`),
)
