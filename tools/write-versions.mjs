// This part of `npm run bump` writes the version that changesets has chosen to the other files that name it: each version.ts, the
// ranges with which packages and examples depend on our packages, and the copies of those ranges in the lock file.
// Changesets must not raise the peer ranges itself, because it would then give each adapter a new major version.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { outdatedVersions } from './outdated-versions.mjs'
import { root } from './run-tool.mjs'

for (const { path, corrected } of outdatedVersions()) writeFileSync(join(root, path), corrected)
