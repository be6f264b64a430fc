import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, test } from 'vitest'

const root = fileURLToPath(new URL('../../../', import.meta.url))
// Inside the checkout, so that the runs find vitest; its name excludes it from every other run.
mkdirSync(join(root, 'node_modules/.cache'), { recursive: true })
const folder = mkdtempSync(join(root, 'node_modules/.cache/closing-line-'))

afterAll(() => {
  rmSync(folder, { recursive: true, force: true })
})

async function runVitest(
  name: string,
  files: Record<string, string>,
  settings = '',
): Promise<{ last: string; code: number }> {
  const place = join(folder, name)
  const reporter = join(root, 'test/harness/src/closing-line.ts')
  const config = `import closingLine from ${JSON.stringify(reporter)}
    export default { test: { reporters: ['default', closingLine()], include: ['*.case.ts'], ${settings} } }`
  for (const [path, content] of Object.entries({ ...files, 'vitest.config.ts': config })) {
    mkdirSync(dirname(join(place, path)), { recursive: true })
    writeFileSync(join(place, path), content)
  }
  const run = spawn(process.execPath, [join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--root', place], {
    env: { ...process.env, VITEST: undefined, VITEST_POOL_ID: undefined, VITEST_WORKER_ID: undefined },
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  const [output, code] = await Promise.all([
    text(run.stdout),
    new Promise<number>((resolve) =>
      run.once('exit', (exit) => {
        resolve(exit ?? -1)
      }),
    ),
  ])
  return { last: output.trimEnd().split('\n').at(-1) ?? '', code }
}

const lines = (...all: string[]): string =>
  [`import { test, expect, describe, beforeAll } from 'vitest'`, ...all].join('\n')
const pass = "test('passes', () => undefined)"

test('a successful run ends with its counts and exit code 0', { timeout: 120_000 }, async () => {
  const run = await runVitest('good', { 'a.case.ts': lines(pass, "test.skipIf(true)('skipped', () => undefined)") })
  expect(run).toEqual({ last: 'Tests: 1 passed, 0 failed, 1 skipped', code: 0 })
})

test('failed tests, uncaught errors, files that do not load and hooks that throw are counted', {
  timeout: 120_000,
}, async () => {
  const stray =
    "test('leaves one behind', async () => { void Promise.reject(new Error('stray')); await new Promise((r) => setTimeout(r, 50)) })"
  const suite = "describe('suite', () => { beforeAll(() => { throw new Error('no') })\n" + pass + '})'
  const run = await runVitest('bad', {
    'fails.case.ts': lines(pass, "test('fails', () => { expect(1).toBe(2) })"),
    'stray.case.ts': lines(stray),
    'load.case.ts': lines("throw new Error('no')"),
    'hook.case.ts': lines(suite),
  })
  expect(run).toEqual({ last: 'Tests: 2 passed, 4 failed, 1 skipped', code: 1 })
})

test('a run that skips every test counts as failed', { timeout: 120_000 }, async () => {
  const run = await runVitest('skipped', { 'a.case.ts': lines("test.skipIf(true)('skipped', () => undefined)") })
  expect(run).toEqual({ last: 'Tests: 0 passed, 1 failed, 1 skipped', code: 1 })
})

test('a global setup that throws counts as failed', { timeout: 120_000 }, async () => {
  const files = { 'a.case.ts': lines(pass), 'setup.ts': "export const setup = () => { throw new Error('no server') }" }
  const run = await runVitest('setup', files, "globalSetup: ['./setup.ts']")
  expect(run).toEqual({ last: 'Tests: 0 passed, 1 failed', code: 1 })
})

test('a process that exits with 0 before the end counts as failed', { timeout: 120_000 }, async () => {
  const files = { 'a.case.ts': lines(pass), 'setup.ts': 'export const setup = () => { process.exit(0) }' }
  const run = await runVitest('leave', files, "globalSetup: ['./setup.ts']")
  expect(run).toEqual({ last: 'Tests: 0 passed, 1 failed', code: 1 })
})

test('a run without tests counts as failed', { timeout: 120_000 }, async () => {
  expect(await runVitest('none', {})).toEqual({ last: 'Tests: 0 passed, 1 failed', code: 1 })
})
