import { existsSync, readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { ownFiles } from '../../tools/text-checks.mjs'
import { projectsOf } from '../tiers/projects.ts'
import { type Manifest, packageFaults } from './package-rules.ts'
import { indexFaults, markFaults, nameFaults, type Rule, sqlFaults, switchFaults } from './rules.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const files = ownFiles(root)
const sources = files.filter((path) => /\.(ts|mjs|cjs)$/.test(path))

function read(path: string): string {
  return readFileSync(join(root, path), 'utf8')
}

/** Returns the contents of all files with this name, in whichever folder they are. */
function named(name: string): string[] {
  return files.filter((path) => path.endsWith(`/${name}`)).map(read)
}

function faults(rule: Rule, paths: string[]): string[] {
  return paths.flatMap((path) => rule(path, read(path)))
}

const manifests = files
  .filter((path) => /^packages\/[^/]+\/package\.json$/.test(path))
  .map((path) => ({ folder: path.replace('/package.json', ''), manifest: JSON.parse(read(path)) as Manifest }))
  .filter(({ manifest }) => manifest.private !== true)

test('the repository has files to check', () => {
  expect(sources.length).toBeGreaterThan(30)
  expect(manifests.length).toBeGreaterThan(3)
})

// The scripts and the examples run from their sources. Vitest has its own parser, so no other quick test would notice such a file.
test('Node.js can strip the types of every source file that has no decorators', () => {
  const refused = sources
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) => {
      try {
        return (stripTypeScriptTypes(read(path)), [])
      } catch (error) {
        return /^\s*@\w+\(/m.test(read(path)) ? [] : `${path}: ${String(error)}`
      }
    })
  expect(refused).toEqual([])
})

test('SQL appears only in .sql.ts files and migrations', () => {
  expect(faults(sqlFaults, sources)).toEqual([])
})

test('only one file and the migrations compare the marks of rows', () => {
  expect(faults(markFaults, sources)).toEqual([])
})

test('files have kebab-case names that say what is inside', () => {
  expect(files.flatMap((path) => nameFaults(path, ''))).toEqual([])
})

test('no two types of core share a name', () => {
  const names = sources
    .filter((path) => path.startsWith('packages/core/src/'))
    .flatMap((path) =>
      [...read(path).matchAll(/^(?:export )?(?:interface|type|class) (\w+)/gm)].map(([, name]) => name),
    )
  expect(names.filter((name, place) => names.indexOf(name) !== place)).toEqual([])
})

test('an index only re-exports', () => {
  expect(faults(indexFaults, sources)).toEqual([])
})

test('no test is switched off, singled out or retried', () => {
  expect(faults(switchFaults, sources)).toEqual([])
})

test('every public package has a README and the license', () => {
  const missing = manifests.flatMap(({ folder }) =>
    ['README.md', 'LICENSE'].map((file) => `${folder}/${file}`).filter((path) => !existsSync(join(root, path))),
  )
  expect(missing).toEqual([])
  for (const { folder } of manifests) expect(read(`${folder}/LICENSE`)).toBe(read('LICENSE'))
})

test('public packages have the same fields', () => {
  const core = manifests.find(({ manifest }) => manifest.name === '@inorder/core')
  if (core === undefined) throw new Error('packages/core is missing')
  expect(manifests.flatMap(({ manifest }) => packageFaults(manifest, core.manifest))).toEqual([])
})

test('pages call npx with the package of the command line, not with another one that is named like its program', () => {
  expect(files.filter((path) => path.endsWith('.md') && /\bnpx inorder\b/.test(read(path)))).toEqual([])
})

test('each version.ts has the version of its package.json', () => {
  const versions = files.filter((path) => path.startsWith('packages/') && path.endsWith('/version.ts'))
  expect(versions).toHaveLength(3)
  for (const { folder, manifest } of manifests)
    for (const path of versions.filter((path) => path.startsWith(`${folder}/`)))
      expect(read(path)).toContain(`version = '${String(manifest.version)}'`)
})

test.each([
  ['Kafka', 'relay-kafka'],
  ['RabbitMQ', 'relay-rabbitmq'],
  ['SQS', 'relay-sqs-fifo'],
  ['Redis', 'relay-redis-streams'],
  ['HTTP', 'relay-http'],
])('each way in which order can break on %s is named in a comment above its test', (broker, folder) => {
  const pages = [`packages/${folder}/README.md`, 'docs/contributing/how-adapters-keep-order.md']
  const sections = pages.flatMap((page) => read(page).split(/^#+ /m))
  const linesUnder = (title: string): string[] =>
    sections.find((each) => each.startsWith(`${title}\n`))?.split('\n') ?? []
  const [header, , ...situations] = linesUnder('When order can break').filter((line) => line.startsWith('|'))
  const prevented = linesUnder(broker).filter((line) => line.startsWith('- '))
  expect(header).toBe('| Situation | What happens to order | What you should do |')
  expect(situations.length).toBeGreaterThan(4)
  expect(prevented.length).toBeGreaterThan(2)
  // An entry is named by its bold beginning. An entry without such a name stays whole, so that it is reported below.
  const ways = [...situations, ...prevented].map((line) => /^[|-] \*\*(.+?)\.?\*\*/.exec(line)?.[1] ?? line)
  const code = sources.map(read).join('\n')
  const isShown = (way: string): boolean => code.includes(`// Documented for ${broker}: ${way}.\n`)
  expect(ways.filter((way) => !isShown(way))).toEqual([])
})

test('every guarantee is listed with a test that exists', () => {
  const listed = [...read('docs/contributing/tested-guarantees.md').matchAll(/^\|.*\| `(.+?)`: (.+) \|$/gm)]
  expect(listed).toHaveLength(9)
  const missing = listed.filter(([, name = '', title = '']) => !named(name).some((content) => content.includes(title)))
  expect(missing.map(([row]) => row)).toEqual([])
})

test.each(['P1', 'P2', 'P3', 'P4', 'P5', 'P6', 'P7', 'P8', 'P9'])(
  'npm test runs a test of the promise %s',
  (promise) => {
    const row = new RegExp(`^\\| ${promise}:.*\\| \`(.+?)\`: (.+) \\|$`, 'gm')
    const quick = files.filter((path) => projectsOf(path).includes('quick'))
    // A row can name a file of shared cases, which the test files import.
    const isRun = (name: string, title: string): boolean =>
      quick.some((path) => (path.endsWith(`/${name}`) ? read(path).includes(title) : read(path).includes(`/${name}'`)))
    const rows = [...read('docs/contributing/tested-guarantees.md').matchAll(row)]
    expect(rows.filter(([, name = '', title = '']) => isRun(name, title))).not.toEqual([])
  },
)

test('every option that takes a function has a test of its faults', () => {
  /** Webhooks and NestJS describe and test their own functions. */
  const reports = files.filter((path) => /^api\/(?!relay-http|nestjs|conformance)/.test(path))
  const options = reports.flatMap(
    (path) => read(path).match(/interface \w*(Options|Config|Definition)\b.*?^}/gms) ?? [],
  )
  const members = options
    .join('\n')
    .matchAll(/^ +(?:readonly )?(\w+)\??(?:\(|: .*(?:=>|\b(?:Serialize|Parse|Handler|Made)\b))/gm)
  const names = [...new Set([...members].map(([, name = '']) => name))].filter(
    // An adapter gives these to `coalesce` and `keepConnected`. No application does.
    (name) => !['send', 'sizeOf', 'passed', 'open', 'end', 'onOpen', 'isWanted', 'closing'].includes(name),
  )

  const tests = 'user-functions.release.test.ts'
  const rows = [
    ...named(tests)
      .join()
      .matchAll(/^ {2}(?:async )?'\w+ (\w+)/gm),
  ].map(([, name]) => name)
  /** Tests without a table cover these, or tests of their packages. `onSkipped` is called as `onProgress` is. */
  const elsewhere = [
    'authorize',
    'redact',
    'password',
    'publisher',
    'reader',
    'route',
    'now',
    'onSkipped',
    'onProgress',
    'otherwise',
  ]

  expect(names).toContain('routingKey')
  const untested = names.filter((name) => !rows.includes(name) && !elsewhere.includes(name))
  expect(untested, `Add a row to ${tests}.`).toEqual([])
})
