import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { createLinter } from 'actionlint'
import { expect, test } from 'vitest'
import { parse } from 'yaml'

const root = fileURLToPath(new URL('../../', import.meta.url))
const folder = join(root, '.github', 'workflows')
const names = readdirSync(folder)

interface Step {
  readonly uses?: string
  readonly run?: string
  readonly with?: Readonly<Record<string, unknown>>
}

interface Workflow {
  readonly permissions?: Readonly<Record<string, string>>
  readonly jobs: Readonly<
    Record<
      string,
      {
        readonly if?: string
        readonly needs?: string
        readonly permissions?: Readonly<Record<string, string>>
        readonly 'timeout-minutes'?: number
        readonly strategy?: { readonly matrix: Readonly<Record<string, readonly number[]>> }
        readonly steps: readonly Step[]
      }
    >
  >
}

const read = (name: string): string => readFileSync(join(folder, name), 'utf8')
/** The npm package of actionlint is older than this runner, and would report its label as unknown. */
const forLinter = (name: string): string => read(name).replaceAll('ubuntu-24.04', 'ubuntu-latest')
const workflow = (name: string): Workflow => parse(read(name)) as Workflow
const stepsOf = (name: string): Step[] => Object.values(workflow(name).jobs).flatMap(({ steps }) => steps)

test.each(names)('%s is a valid workflow', async (name) => {
  const lint = await createLinter()
  expect(lint(forLinter(name), `.github/workflows/${name}`)).toEqual([])
})

test.each(names)('%s names the version of its runner, which decides the versions of the servers', (name) => {
  expect(read(name)).not.toMatch(/runs-on: .*latest/)
})

test('the workflow linter reports a fault', async () => {
  const lint = await createLinter()
  const faulty = forLinter('ci.yml').replace('runs-on:', 'run-on:')
  expect(lint(faulty, '.github/workflows/ci.yml')).not.toEqual([])
})

test.each(names)('%s has read permission only, unless a job gives a reason', (name) => {
  const { permissions, jobs } = workflow(name)
  expect(Object.values(permissions ?? { all: 'write' }).filter((right) => right !== 'read')).toEqual([])
  const writing = Object.entries(jobs).flatMap(([job, rights]) =>
    Object.entries(rights.permissions ?? {})
      .filter(([, level]) => level !== 'read')
      .map(([right, level]) => `${job}: ${right} ${level}`),
  )
  const allowed: Record<string, string[]> = {
    'release.yml': ['release: contents write', 'release: pull-requests write', 'release: id-token write'],
    'site.yml': ['publish: pages write', 'publish: id-token write'],
  }
  expect(writing).toEqual(allowed[name] ?? [])
})

test.each(names)('%s pins each action to a major version, uses no secret, and limits the time of every job', (name) => {
  const actions = stepsOf(name).flatMap(({ uses }) => uses ?? [])
  expect(actions.length).toBeGreaterThan(0)
  expect(actions.filter((action) => !/^[\w-]+\/[\w-]+@v\d+$/.test(action))).toEqual([])
  const secrets = [...read(name).matchAll(/secrets\.(\w+)/g)].map(([, secret]) => secret)
  expect(secrets.filter((secret) => secret !== 'GITHUB_TOKEN')).toEqual([])
  expect(Object.values(workflow(name).jobs).filter((job) => job['timeout-minutes'] === undefined)).toEqual([])
})

test.each(names)('%s runs scripts that exist', (name) => {
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    scripts: Record<string, string>
  }
  const called = stepsOf(name)
    .flatMap(({ run = '' }) => [...run.matchAll(/npm (?:run )?([\w-]+)/g)])
    .map(([, script = '']) => script)
  const all = stepsOf(name).filter(({ run = '' }) => run.startsWith('.ci/run'))
  expect(called.length + all.length).toBeGreaterThan(0)
  expect(called.filter((script) => !Object.hasOwn(scripts, script))).toEqual([])
})

test('every supported Node and PostgreSQL version is tested, and every test runs on one of them', () => {
  const { jobs } = workflow('ci.yml')
  expect(jobs.versions?.strategy?.matrix).toEqual({ node: [20, 22, 24, 26], postgres: [14, 15, 16, 17, 18] })
  expect(jobs.everything?.steps.at(-1)).toEqual({ run: '.ci/run' })
})

test.each(names.filter((name) => name !== 'site.yml'))(
  '%s fetches the released commits for the job that runs all tests',
  (name) => {
    expect(workflow(name).jobs.everything?.steps[0]?.with).toMatchObject({ 'fetch-depth': 0 })
  },
)

test('the release pull request needs no changeset', () => {
  expect(workflow('ci.yml').jobs.changeset?.if).toContain("github.head_ref != 'changeset-release/main'")
})

test('slow tests run every night', () => {
  expect(workflow('nightly.yml').jobs.everything?.steps.at(-1)).toEqual({ run: '.ci/run nightly' })
})

test('a release is published only after every check has passed, by a job without write permission', () => {
  const { everything, release } = workflow('release.yml').jobs
  expect(everything?.steps.slice(-2)).toEqual([{ run: '.ci/run' }, { run: '.ci/run nightly' }])
  expect(everything?.permissions).toEqual({ contents: 'read' })
  expect(release?.needs).toBe('everything')
  expect(release?.steps.map(({ run, uses }) => run ?? uses).at(-1)).toBe('changesets/action@v1')
})
