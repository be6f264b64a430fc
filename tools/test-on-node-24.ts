import { spawnSync } from 'node:child_process'
import { symlinkSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { available, createServerFolder, runtimeProgram } from '@inorder/harness'

// Runs `npm test` on Node 24. Arguments go to that command.

if (!available('micromamba')) process.exit(2)
const node = await runtimeProgram('node-24')
// Its own folder also has an openssl, which no longer finds its files after the move into the cache.
const folder = createServerFolder('node').path
symlinkSync(node, join(folder, 'node'))
const PATH = [folder, process.env.PATH].join(delimiter)
const { status } = spawnSync(node, ['tools/test.mjs', ...process.argv.slice(2)], {
  stdio: 'inherit',
  env: { ...process.env, PATH },
})
process.exitCode = status ?? 1
