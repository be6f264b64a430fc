import { spawnSync } from 'node:child_process'
import { delimiter, dirname } from 'node:path'
import { available, runtimeProgram } from '@inorder/harness'

// Runs `npm test` on Node 24. Arguments go to that command.

if (!available('micromamba')) process.exit(2)
const node = await runtimeProgram('node-24')
const PATH = [dirname(node), process.env.PATH].join(delimiter)
const { status } = spawnSync(node, ['tools/test.mjs', ...process.argv.slice(2)], {
  stdio: 'inherit',
  env: { ...process.env, PATH },
})
process.exitCode = status ?? 1
