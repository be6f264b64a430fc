import { mkdir, rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { startCommand } from '@inorder/harness'
import { beforeAll, expect, test } from 'vitest'
import { root } from '../../tools/run-tool.mjs'
import { ownFiles } from '../../tools/text-checks.mjs'
import { copyWorkingTree } from '../mutants/working-copy.ts'

/** These stand-ins replace all test files. Their numbers of tests are powers of ten, so that the sum shows which files ran. */
const standIns = {
  'packages/core/test/sample-1.unit.test.ts': 1,
  'packages/cli/test/sample-1.unit.test.ts': 10,
  'test/sample-1.test.ts': 100,
  'packages/core/test/sample-1.release.test.ts': 1000,
}
let folder: string

beforeAll(async () => {
  const copy = await copyWorkingTree(root)
  folder = copy.folder
  for (const path of ownFiles(root)) if (path.endsWith('.test.ts')) await rm(join(folder, path))
  for (const [path, count] of Object.entries(standIns)) {
    await mkdir(dirname(join(folder, path)), { recursive: true })
    await writeFile(join(folder, path), `import { test } from 'vitest'\n${"test('passes', () => {})\n".repeat(count)}`)
  }
  return () => copy[Symbol.asyncDispose]()
})

test.each([
  ['--bail 1 --maxWorkers 1 --reporter verbose', '.', '11 passed, 0 failed', 0],
  ['sample', '.', '111 passed, 0 failed', 0],
  ['-t passes', '.', '111 passed, 0 failed', 0],
  ['sample', 'packages/core', '1 passed, 0 failed', 0],
  ['unknown', '.', '0 passed, 1 failed', 1],
  ['-t unknown --reporter=dot', 'packages/core', '0 passed, 1 failed, 1 skipped', 1],
])('npm test -- %s in the folder %s ends with %s', async (args, cwd, counts, code) => {
  const command = [process.execPath, join(folder, 'tools/test.mjs'), ...args.split(' ')]
  const { how, stdout, stderr } = await startCommand(command, {}, { cwd: join(folder, cwd) }).end
  expect([stdout.trimEnd().split('\n').at(-1), how], stderr).toEqual([`Tests: ${counts}`, code])
})
