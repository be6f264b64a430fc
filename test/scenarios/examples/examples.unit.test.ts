import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import {
  commandsOf,
  exampleFolder,
  exampleNames,
  outputOf,
  variablesOf,
} from '../../../tools/example/example-folder.ts'
import { unknownVariables } from '../../../tools/example/servers.ts'
import { publicPackages } from '../../../tools/pack-packages.mjs'

const read = (name: string, file: string): string => readFileSync(join(exampleFolder(name), file), 'utf8')

const published = new Set(publicPackages().map((folder) => `@inorder/${basename(folder)}`))
const workspace = readFileSync(new URL('../../../pnpm-workspace.yaml', import.meta.url), 'utf8')
const versionOf = (name: string): string =>
  new RegExp(`^  "?${name}"?: (.*)$`, 'm').exec(workspace)?.[1] ?? 'not in the catalog'

describe.each(exampleNames())('the example %s', (name) => {
  test('runs with the two commands of its README', () => {
    const command = `npm run example -- ${name}`
    expect(commandsOf(read(name, 'README.md'))).toEqual([command, `${command} --packed`])
  })

  test('ends as its README shows', () => {
    expect(outputOf(read(name, 'README.md'))).not.toEqual([])
  })

  test('names in .env.example only variables of known servers', () => {
    const names = variablesOf(exampleFolder(name))
    expect(names).toContain('DATABASE_URL')
    expect(unknownVariables(names)).toEqual([])
  })

  test('has ordinary version ranges: those of the catalog, and one that outlasts releases for published packages', () => {
    const { dependencies, devDependencies } = JSON.parse(read(name, 'package.json')) as Record<string, object>
    const ranges: Record<string, string> = { ...dependencies, ...devDependencies }
    const wanted = Object.keys(ranges).map((each) => [
      each,
      published.has(each) ? '>=0.1.0 <1.0.0' : `^${versionOf(each)}`,
    ])
    expect(ranges).toEqual(Object.fromEntries(wanted))
  })
})
