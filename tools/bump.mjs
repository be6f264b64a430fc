// Turns the waiting changesets into a version, and writes that version to the other files that name it: each version.ts, the
// ranges with which packages and examples depend on our packages, and the copies of those ranges in the lock file.
// Changesets must not raise the peer ranges itself, because it would then give each adapter a new major version.
import { execFileSync } from 'node:child_process'
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { outdatedVersions } from './outdated-versions.mjs'
import { root, toolOptions } from './run-tool.mjs'

// Without a changeset that command fails, but the other files may still be outdated.
if (readdirSync(join(root, '.changeset')).some((name) => name.endsWith('.md')))
  execFileSync('changeset', ['version'], { ...toolOptions(), stdio: 'inherit' })
for (const { path, corrected } of outdatedVersions()) writeFileSync(join(root, path), corrected)
