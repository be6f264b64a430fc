import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { startCommand } from '@inorder/harness'
import { expect, test } from 'vitest'
import { root } from '../../tools/run-tool.mjs'
import { copyWorkingTree } from '../mutants/working-copy.ts'

/** These stand-ins replace the real parts, which take an hour. Each prints its name, and fails if FAILING names it. */
const standIns = `
const script = (name: string): string[] => ['--eval', \`console.log('ran \${name}'); process.exit(Number(process.env.FAILING === '\${name}'))\`]
export const parts = { code: { about: '', run: script('code') }, pages: { about: '', run: script('pages'), readsPages: true } }
`

test('the release run repeats a part only after it has failed, or when its inputs have changed', async () => {
  await using copy = await copyWorkingTree(root)
  const path = (file: string): string => join(copy.folder, file)
  const real = readFileSync(path('tools/release-run/parts.ts'), 'utf8')
  writeFileSync(path('tools/release-run/parts.ts'), real.replace('export const parts', 'const realParts') + standIns)

  async function run(env: NodeJS.ProcessEnv = {}, ...args: string[]): Promise<unknown[]> {
    const command = [process.execPath, '--import', 'tsx', 'tools/release-run.ts', ...args]
    const { how, stdout } = await startCommand(command, env, { cwd: copy.folder }).end
    if (args.length === 0) expect(stdout).toMatch(/^code +\d+ s .*\npages +\d+ s /m)
    return [how, ...(stdout.match(/(?<=^ran )\w+/gm) ?? [])]
  }

  expect(await run({ FAILING: 'code' }), 'a failure does not stop the next part').toEqual([1, 'code', 'pages'])
  expect(await run(), 'only the failed part runs again').toEqual([0, 'code'])
  expect(await run(), 'nothing has changed').toEqual([0])
  appendFileSync(path('README.md'), 'More.\n')
  expect(await run(), 'a page has changed').toEqual([0, 'pages'])
  rmSync(path('packages/core/src/index.ts'))
  expect(await run(), 'a source is gone').toEqual([0, 'code', 'pages'])
  expect(await run({ FAILING: 'code' }, 'code'), 'a named part always runs').toEqual([1, 'code'])
  expect(await run({}, 'code', 'some-tests'), 'a part with arguments runs').toEqual([0, 'code'])
  expect(await run(), 'the failure outweighs the earlier pass, and the partial run').toEqual([0, 'code'])
  expect(await run({ INORDER_CITUS_BIN: 'bin' }), 'other tests can run').toEqual([0, 'code', 'pages'])
})
