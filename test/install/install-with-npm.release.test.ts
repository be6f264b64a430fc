import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { available, runCommand } from '@inorder/harness'
import { expect, test } from 'vitest'
import { openEmptyProject } from './readme-install.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))

test.skipIf(!available('redis', { own: true }))(
  'the install commands of the README give a project that publishes to Redis without the clone',
  { timeout: 600_000 },
  async () => {
    await using project = await openEmptyProject()
    await project.type(project.block('git clone'))
    expect((await readdir(join(project.folder, '../inorder/node_modules/.pnpm'))).length).toBeLessThan(20)
    await project.type('rm -rf ../inorder && npm ci')
    for (const program of ['first-events.mjs', 'first-events.cjs'])
      expect(await project.publish(program)).toEqual({ ok: true, events: 6, keys: 2 })
  },
)

test.each([
  [['relay-kafka'], 'Name the folder of your project'],
  [['..', 'kafka'], 'No package is named kafka.'],
  [['no-such-folder', 'core'], 'no-such-folder does not exist'],
  [['README.md', 'core'], 'README.md does not exist'],
  [['.', '@inorder/core'], 'is the clone of Inorder'],
])('pack refuses %j', async (args, message) => {
  await expect(runCommand('node', ['tools/pack.mjs', ...args], { cwd: root, env: { INIT_CWD: root } })).rejects.toThrow(
    message,
  )
})
