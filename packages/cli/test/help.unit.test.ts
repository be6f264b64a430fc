import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { cliPage } from '../../../tools/reference-pages/cli-page.ts'
import { exitCodes } from '../src/io.ts'
import { accessNames } from '../src/relay/broker-options.ts'
import { variableOf } from '../src/relay/variables.ts'
import { inorder } from './terminal.ts'

const page = readFileSync(new URL('../../../docs/reference/cli.md', import.meta.url), 'utf8')

test('the reference of the command line matches its help', () => {
  expect(page, 'npm run generate:reference').toBe(cliPage())
})

test('every command and flag has a help text', () => {
  expect(cliPage().match(/^.+ \| \. .+$/gm)).toBeNull()
})

test('the reference has a row for each exit code, and for each variable that says how to reach a broker', () => {
  for (const code of Object.values(exitCodes)) expect(page).toContain(`\n| ${code} | `)
  for (const name of accessNames) expect(page).toContain(`\n| \`${variableOf('BROKER', name)}\` | `)
})

test('the help lists every command on one line', async () => {
  const { stdout } = await inorder(['--help'])
  const listed = stdout.slice(stdout.indexOf('When something is wrong:'), stdout.indexOf('\nOptions:')).match(/^ .*/gm)
  const names = [...page.matchAll(/^### (\w+)/gm)]
    .map(([, name]) => name)
    .filter((name) => name?.toLowerCase() === name)
  expect(new Set(listed?.map((line) => line.split(' ')[2]))).toEqual(new Set([...names, 'help']))
})

test.each(['status', 'why', 'requeue', 'verify', 'repair'])(
  'the help of %s begins with two examples that use its own flags',
  async (name) => {
    const [examples = '', rest] = (await inorder([name, '--help'])).stdout.split('Usage:')
    expect(examples.match(new RegExp(`^ {2}npx @inorder/cli ${name}\\b`, 'gm'))).toHaveLength(2)
    for (const flag of examples.match(/--[a-z-]+/g) ?? []) expect(rest).toContain(flag)
  },
)
