import { describe, expect, test } from 'vitest'
import { lockFileFaults, machinePathFaults } from '../../tools/text-checks.mjs'
import { packageFaults } from './package-rules.ts'
import { indexFaults, markFaults, nameFaults, sqlFaults, switchFaults } from './rules.ts'

const somewhere = 'packages/core/src/relay/read/reader.ts'

describe('the SQL rule', () => {
  test.each([
    "const text = 'SELECT 1'",
    'const text = `\n  -- why\n  UPDATE ${table} SET status = $1`',
    "run('select id from events')",
    "run('insert into events values ($1)')",
    'const text = `with due as (select 1) select * from due`',
    "run('select pg_notify($1, $2)')",
    "const text = 'create table t (id int)'",
    "const text = 'delete from events'",
  ])('reports %s', (content) => {
    expect(sqlFaults(somewhere, content)).toHaveLength(1)
  })

  test.each([
    '// SELECT * FROM events is what we do not do',
    "throw new Error('update the schema first')",
    "throw new Error('select a publisher that has idempotence')",
    "const verb = 'delete'",
    "await client.query('BEGIN')",
    "const key = 'with-order'",
  ])('accepts %s', (content) => {
    expect(sqlFaults(somewhere, content)).toEqual([])
  })

  test('knows which folders may contain SQL', () => {
    expect(sqlFaults('packages/core/src/relay/find.sql.ts', "'SELECT 1'")).toEqual([])
    expect(sqlFaults('packages/core/src/postgres/migrations/0001-tables.ts', "'CREATE TABLE t ()'")).toEqual([])
    expect(sqlFaults('packages/relay-memory/src/publisher.ts', "run('SELECT 1')")).toHaveLength(1)
  })
})

test.each([
  ['if (row.topic !== unreadableTopic) return', 1],
  ["const topic = 'inorder.unreadable'", 1],
  ["`where topic <> '${unreadableTopic}'`", 1],
  ['`last_error is distinct from ${quoteLiteral(erasedError)}`', 1],
  ["'select failed_at is not null'", 1],
  ['return { topic: unreadableTopic }', 0],
  ['// Their topic is inorder.unreadable.', 0],
])('the rule for marks finds in %s this many comparisons: %i', (content, count) => {
  expect(markFaults(somewhere, content)).toHaveLength(count)
})

describe('the name rule', () => {
  test.each([
    'src/laneRun.ts',
    'src/Lane.ts',
    'src/lane_run.ts',
    'src/utils.ts',
    'src/test-helpers.ts',
    'src/types.ts',
    'lib/lane.ts',
    'test/lane.spec.ts',
    'test/lane.tests.ts',
    'test/lane.releas.test.ts',
    'packages/core/src/lane.test.ts',
  ])('reports %s', (path) => {
    expect(nameFaults(path, '')).not.toEqual([])
  })

  test.each([
    'src/lane-run.ts',
    'src/0001-tables.ts',
    'src/handler-publisher.ts',
    'README.md',
    'LICENSE',
    '.github/PULL_REQUEST_TEMPLATE.md',
    '.gitignore',
    'test/a.unit.test.ts',
  ])('accepts %s', (path) => {
    expect(nameFaults(path, '')).toEqual([])
  })
})

describe('the index rule', () => {
  test('accepts re-exports and reports everything else', () => {
    const path = 'packages/core/src/index.ts'
    expect(indexFaults(path, "export * from './a.ts'\nexport type { B } from './b.ts'")).toEqual([])
    expect(indexFaults(path, 'export const a = 1')).toHaveLength(1)
    expect(indexFaults(path, "import { a } from './a.ts'\nexport { a }")).toHaveLength(2)
  })
})

describe('the rule for the switches of tests', () => {
  test.each([
    ["test.only('a', run)", 1],
    ["describe.concurrent.skip('a', run)", 1],
    ["it.skip.each([1])('a', run)", 1],
    ["test.todo('a')", 1],
    ["test.fails('a', run)", 1],
    ["test('a', { retry: 2 }, run)", 1],
    ["test.each([1])('a', { timeout: 1, repeats: 2 }, run)", 1],
    ["test.skipIf(missing)('a', { timeout: 1 }, () => connect({ retry: 2 }))", 0],
  ])('finds in %s this many faults: %i', (content, count) => {
    expect(switchFaults('test/a.test.ts', content)).toHaveLength(count)
  })
})

describe('the package rule', () => {
  const entry = { types: './dist/index.d.ts', default: './dist/index.js' }
  const good = {
    name: '@inorder/good',
    license: 'MIT',
    exports: { '.': { '@inorder/source': './src/index.ts', ...entry } },
  }

  test('accepts a package like the others, with any dependencies', () => {
    expect(packageFaults({ ...good, name: '@inorder/other', dependencies: { pg: '1' } }, good)).toEqual([])
  })

  test.each([
    ['a missing field', { name: 'x', exports: good.exports }],
    ['a field that other packages do not have', { ...good, main: 'index.js' }],
    ['another value', { ...good, license: 'ISC' }],
    ['an entry point without its sources', { ...good, exports: { '.': entry } }],
  ])('reports %s', (_, manifest) => {
    expect(packageFaults(manifest, good)).not.toEqual([])
  })
})

describe('the text checks', () => {
  test('report a lock file with download addresses', () => {
    expect(lockFileFaults('  resolution: {integrity: sha512-abc==}\n  deprecated: see https://example.org')).toEqual([])
    expect(lockFileFaults('  resolution: {tarball: https://registry.example.org/a.tgz}')).toHaveLength(1)
    expect(lockFileFaults('  resolution: {integrity: sha512-abc==, tarball: a.tgz}')).toHaveLength(1)
  })

  test('report an absolute path of one machine', () => {
    const home = ['', 'home', 'ann', 'inorder'].join('/')
    expect(machinePathFaults('a.md', `see ${home}/notes`, [])).toHaveLength(1)
    expect(machinePathFaults('a.md', 'see "/build/place/file"', ['/build/place'])).toHaveLength(1)
    expect(
      machinePathFaults('a.md', 'packages/build/place/file and https://x.org/build/place', ['/build/place']),
    ).toEqual([])
    expect(machinePathFaults('a.md', 'see /build/placebo', ['/build/place'])).toEqual([])
  })
})
