import { cp, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runCommand } from '@inorder/harness'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { commitAll } from './commit-all.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const changeset = join(root, 'node_modules', '.bin', 'changeset')
const whatItNeeds = ['package.json', 'pnpm-workspace.yaml', '.changeset', 'packages/core/package.json']
let folder = ''

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'inorder-changeset-'))
  for (const path of whatItNeeds) await cp(join(root, path), join(folder, path), { recursive: true })
  await commitAll(folder)
})

beforeEach(async () => {
  await runCommand('git', ['checkout', '--quiet', '-B', 'change', 'main'], { cwd: folder })
})

afterAll(() => rm(folder, { recursive: true, force: true }))

/** Commits a change and runs the check of the workflow. */
async function statusAfter(files: Readonly<Record<string, string>>): Promise<string> {
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true })
    await writeFile(join(folder, path), content)
  }
  await commitAll(folder)
  return runCommand(changeset, ['status', '--since=main'], { cwd: folder })
}

test('a change of a package without a changeset is refused, with the fix', async () => {
  const status = statusAfter({ 'packages/core/src/index.ts': 'export const changed = true' })
  await expect(status).rejects.toThrow(/packages have been changed but no changesets were found\. Run `changeset add`/)
})

test('a change with a changeset is accepted', async () => {
  const status = statusAfter({
    'packages/core/src/index.ts': 'export const changed = true',
    '.changeset/something.md': '---\n"@inorder/core": patch\n---\n\nSomething is new.\n',
  })
  expect(await status).toMatch(/@inorder\/core/)
})

test('a change without news for users needs an empty changeset', async () => {
  const status = statusAfter({
    'packages/core/src/index.ts': 'export const changed = true',
    '.changeset/nothing.md': '---\n---\n',
  })
  await expect(status).resolves.not.toMatch(/@inorder\/core/)
})

test('a change of tests needs no changeset', async () => {
  await expect(statusAfter({ 'packages/core/test/index.test.ts': 'export {}' })).resolves.not.toMatch(/@inorder\/core/)
})
