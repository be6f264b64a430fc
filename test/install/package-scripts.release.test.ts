import { readFile, rm, writeFile, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runCommand } from '@inorder/harness'
import { expect, test } from 'vitest'
import { publicPackages } from '../../tools/pack-packages.mjs'
import { copyWorkingTree } from '../mutants/working-copy.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const sample = 'packages/relay-memory'

async function scriptsOf(folder: string): Promise<unknown> {
  const manifest = await readFile(join(folder, 'package.json'), 'utf8')
  return (JSON.parse(manifest) as { scripts: unknown }).scripts
}

// pnpm reports success for a script that a package lacks.
test('all packages have the same scripts', async () => {
  for (const folder of publicPackages())
    expect(await scriptsOf(folder), folder).toEqual(await scriptsOf(join(root, sample)))
})

test('a broken test fails the command of its package', async () => {
  await using copy = await copyWorkingTree(root)
  const tests = join(copy.folder, sample, 'test')
  await rm(tests, { recursive: true })
  await mkdir(tests)
  await writeFile(
    join(tests, 'broken.unit.test.ts'),
    `import { expect, test } from 'vitest'
    test.each([1, 2])('%i is 1', (n) => expect(n).toBe(1))`,
  )
  await expect(runCommand('npm', ['test'], { cwd: join(copy.folder, sample) })).rejects.toThrow(
    'Tests: 1 passed, 1 failed',
  )
})

test('npm publish in the folder of a package refuses, and names the command for a release', async () => {
  await expect(runCommand('npm', ['publish', '--dry-run', '--offline'], { cwd: join(root, sample) })).rejects.toThrow(
    'npm run release',
  )
})
