import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { createLinter } from 'actionlint'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { parts } from '../../tools/release-run/parts.ts'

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
        readonly 'timeout-minutes'?: number
        readonly needs?: string
        readonly if?: string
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

test.each(names)('%s has read permission only, unless a job asks for more', (name) => {
  expect(Object.values(workflow(name).permissions ?? { all: 'write' }).filter((right) => right !== 'read')).toEqual([])
})

test.each(names)('%s pins each action to a version, uses no secret, and limits the time of every job', (name) => {
  const actions = stepsOf(name).flatMap(({ uses }) => uses ?? [])
  expect(actions.length).toBeGreaterThan(0)
  expect(actions.filter((action) => !/^([\w-]+\/[\w-]+@v[\d.]+|\.\/.+)$/.test(action))).toEqual([])
  const secrets = [...read(name).matchAll(/secrets\.(\w+)/g)].map(([, secret]) => secret)
  expect(secrets.filter((secret) => secret !== 'GITHUB_TOKEN')).toEqual([])
  expect(Object.values(workflow(name).jobs).filter((job) => job['timeout-minutes'] === undefined)).toEqual([])
})

test.each(names)('%s runs scripts that exist', (name) => {
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    scripts: Record<string, string>
  }
  const called = stepsOf(name)
    .flatMap(({ run = '' }) => [...run.matchAll(/npm (?:run )?([\w:-]+)/g)])
    .map(([, script = '']) => script)
  const all = stepsOf(name).filter(({ run = '' }) => run.startsWith('.ci/run'))
  expect(called.length + all.length).toBeGreaterThan(0)
  expect(called.filter((script) => !Object.hasOwn(scripts, script))).toEqual([])
})

test.each(names)('%s fetches the released commits for each job that runs all tests', (name) => {
  for (const { steps } of Object.values(workflow(name).jobs))
    if (steps.some(({ run = '' }) => run.startsWith('.ci/run')))
      expect(steps[0]?.with).toMatchObject({ 'fetch-depth': 0 })
})

test('the newest clients of the brokers are type-checked, so that a new option of a client is noticed', () => {
  const commands = stepsOf('newest.yml').map(({ run }) => run)
  expect(commands.slice(commands.indexOf('node tools/install-newest.mjs'))).toContain('npm run typecheck')
})

test('the only job that can publish runs only after the release run has passed', () => {
  const jobs = names.flatMap((name) => Object.values(workflow(name).jobs))
  const publishing = jobs.filter((job) => /npm run release|"environment":"release"/.test(JSON.stringify(job)))
  // A condition such as `always()` would start the job after a failed or skipped run.
  expect(publishing.map((job) => [job.needs, job.if])).toEqual([['everything', undefined]])
})

test.each(['nightly.yml', 'release.yml'])('%s runs every part of the release run in its own job', (name) => {
  const job = workflow(name).jobs.everything
  expect(job).toHaveProperty('strategy', { 'fail-fast': false, matrix: { part: Object.keys(parts) } })
  expect(job?.steps).toContainEqual({ run: `.ci/run nightly \${{ matrix.part }}` })
})

test('one job of a release also runs what every change must pass', () => {
  const steps = workflow('release.yml').jobs.everything?.steps
  expect(steps).toContainEqual({ run: '.ci/run', if: "matrix.part == 'packages'" })
  expect(parts).toHaveProperty('packages')
})
