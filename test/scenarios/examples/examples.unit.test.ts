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
import { unknownVariables, withoutGiven } from '../../../tools/example/servers.ts'
import { publicPackages } from '../../../tools/pack-packages.mjs'

const read = (name: string, file: string): string => readFileSync(join(exampleFolder(name), file), 'utf8')

const published = new Set(publicPackages().map((folder) => `@inorder/${basename(folder)}`))
const workspace = readFileSync(new URL('../../../pnpm-workspace.yaml', import.meta.url), 'utf8')
const core = JSON.parse(readFileSync(new URL('../../../packages/core/package.json', import.meta.url), 'utf8')) as {
  version: string
}

/** A package that only examples use is not in the catalog, and may have any range with a caret. */
function rangeOf(name: string): unknown {
  // `npm run bump` raises this range with each release.
  if (published.has(name)) return `>=${core.version}`
  const version = new RegExp(`^  "?${name}"?: (.*)$`, 'm').exec(workspace)?.[1]
  return version === undefined ? expect.stringMatching(/^\^\d/) : `^${version}`
}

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
    const wanted = Object.keys(ranges).map((each) => [each, rangeOf(each)])
    expect(ranges).toEqual(Object.fromEntries(wanted))
  })
})

describe('--use-env', () => {
  const names = variablesOf(exampleFolder('rabbitmq'))

  test('prints the addresses that it takes without their passwords, and leaves the other servers to be started', () => {
    const said: string[] = []
    const env = { RABBITMQ_URL: 'amqp://shop:hunter2@broker:5672', REDIS_URL: 'redis://unused' }
    expect(withoutGiven(names, env, (line) => said.push(line))).toEqual(['DATABASE_URL', 'BILLING_DATABASE_URL'])
    expect(said).toEqual(['Using RABBITMQ_URL=amqp://***@broker:5672'])
  })

  test('refuses a shell that names only one of two databases', () => {
    expect(() => withoutGiven(names, { DATABASE_URL: 'postgres://db/shop' }, () => undefined)).toThrow(
      'also needs BILLING_DATABASE_URL',
    )
  })
})
