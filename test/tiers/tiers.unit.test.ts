import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import picomatch from 'picomatch'
import { expect, test } from 'vitest'
import { isInputOf, parts } from '../../tools/release-run/parts.ts'
import { root } from '../../tools/run-tool.mjs'
import { ownFiles } from '../../tools/text-checks.mjs'
import { projects, projectsOf, repeatedProjects } from './projects.ts'

const tests = ownFiles(root).filter((path) => path.endsWith('.test.ts') && !path.startsWith('docs/samples/'))
const partsThatRead = (path: string): string[] =>
  Object.entries(parts).flatMap(([name, part]) => (isInputOf(part, path) ? [name] : []))

test('every test file belongs to exactly one project, apart from its repetitions with other versions', () => {
  const isOwn = (name: string): boolean => projects.some((project) => project.name === name)
  expect(tests.length).toBeGreaterThan(400)
  expect(tests.filter((path) => projectsOf(path).filter(isOwn).length !== 1)).toEqual([])
})

test.each([...projects, ...repeatedProjects])('the project $name has tests, and a command runs it', ({ name }) => {
  expect(tests.some((path) => projectsOf(path).includes(name))).toBe(true)
  const isPart = Object.values(parts).some(({ run }) => picomatch.isMatch(`--project=${name}`, [...run]))
  expect(isPart).toBe(!['unit', 'quick', 'integration'].includes(name))
})

test.each<[string, string[]]>([
  ['packages/core/src/index.ts', Object.keys(parts)],
  ['test/harness/src/postgres.ts', Object.keys(parts)],
  ['pnpm-lock.yaml', Object.keys(parts)],
  ['SECURITY.md', Object.keys(parts)],
  ['docs/samples/how-to/billing.test.ts', Object.keys(parts)],
  ['README.md', ['packages', 'docs', 'guides', 'installs']],
  ['packages/core/CHANGELOG.md', ['packages', 'docs', 'guides', 'installs']],
  ['packages/relay-kafka/test/faults.release.test.ts', ['adapters', 'versions']],
  ['packages/core/test/relay/small-pools.release.test.ts', ['core', 'mutants']],
  ['packages/cli/test/cli.test.ts', []],
  ['test/chaos/campaigns.md', []],
])('a change of %s repeats only the parts of the release run that read it', (path, expected) => {
  expect(partsThatRead(path)).toEqual(expected)
})

test('a release test that names a page is repeated when a page changes', () => {
  const namesPage = (path: string): boolean => /(?<!SECURITY)\.md['`]/.test(readFileSync(join(root, path), 'utf8'))
  const readers = tests.filter((path) => path.endsWith('.release.test.ts') && namesPage(path))
  expect(readers.length).toBeGreaterThan(5)
  const blind = readers.filter((path) => partsThatRead(path).some((name) => parts[name]?.readsPages !== true))
  expect(blind, 'Add these files to the project release-guides in test/tiers/projects.ts.').toEqual([])
})
