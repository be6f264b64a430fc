import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { cliPage } from '../../../tools/reference-pages/cli-page.ts'
import { exitCodes } from '../src/io.ts'
import { accessNames } from '../src/relay/broker-options.ts'
import { variableOf } from '../src/relay/variables.ts'

const page = readFileSync(new URL('../../../docs/reference/cli.md', import.meta.url), 'utf8')

test('the reference of the command line matches its help', () => {
  expect(page, 'npm run generate -- reference').toBe(cliPage())
})

test('every command and flag has a help text', () => {
  expect(cliPage().match(/^.+ \| \. .+$/gm)).toBeNull()
})

test('the reference has a row for each exit code, and for each variable that says how to reach a broker', () => {
  for (const code of Object.values(exitCodes)) expect(page).toContain(`\n| ${code} | `)
  for (const name of accessNames) expect(page).toContain(`\n| \`${variableOf('BROKER', name)}\` | `)
})
