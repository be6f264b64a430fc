import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { freshDatabase, runCommand } from '@inorder/harness'
import { afterAll, beforeAll, describe, test, type TestContext } from 'vitest'
import { packPackages } from '../../../tools/pack-packages.mjs'

/** An npm install took 140 s while other tests kept the machine busy. */
const installMs = 300_000

/** The versions of the companion packages that were released for each major version of Nest. */
const companions = {
  10: ['@nestjs/config@3', '@nestjs/swagger@8', '@nestjs/event-emitter@2', '@nestjs/typeorm@10', 'typeorm@0.3'],
  11: ['@nestjs/config@4', '@nestjs/swagger@11', '@nestjs/event-emitter@3', '@nestjs/typeorm@11', 'typeorm@0.3'],
  12: ['@nestjs/config@12', '@nestjs/swagger@12', '@nestjs/event-emitter@12', '@nestjs/typeorm@12', 'typeorm@1'],
}

/**
 * Adds our files to a project. Those that end in `.txt` import packages that only the project has. The CLI writes either
 * ES modules with Vitest, or CommonJS with Jest, which finds no import that ends in `.js`.
 */
async function addSources(cwd: string): Promise<void> {
  const folder = fileURLToPath(new URL('new-project', import.meta.url))
  const { type } = JSON.parse(await readFile(join(cwd, 'package.json'), 'utf8')) as { type?: string }
  for (const name of await readdir(folder)) {
    const source = await readFile(join(folder, name), 'utf8')
    const fitted = type === 'module' ? source.replaceAll('jest.fn', 'vi.fn') : source.replaceAll(".js'", "'")
    await writeFile(join(cwd, 'src', name.replace(/\.txt$/, '')), fitted)
  }
  // The end-to-end test of Nest 10 never closes its application, whose relay then keeps Jest running.
  const spec = join(cwd, 'test/app.e2e-spec.ts')
  const written = await readFile(spec, 'utf8')
  if (!written.includes('app.close()'))
    await writeFile(spec, written.replace('  beforeEach(', '  afterEach(() => app.close());\n\n  beforeEach('))
}

/** Starts the built application, places an order, and sends SIGTERM. */
async function serveOneOrder(cwd: string, { expect, onTestFinished }: TestContext): Promise<void> {
  const env = { ...process.env, DATABASE_URL: await freshDatabase() }
  const child = spawn(process.execPath, ['dist/main.js'], { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] })
  onTestFinished(() => void child.kill('SIGKILL'))
  const ended = once(child, 'close')
  let output = ''
  child.stdout.on('data', (chunk: Buffer) => (output += String(chunk)))
  await expect.poll(() => output, { timeout: 60_000 }).toMatch(/Listening on \S+\n/)
  const url = /Listening on (\S+)/.exec(output)?.[1] ?? ''

  const parameters = [{ name: 'id', in: 'path' }]
  expect(await (await fetch(`${url}/api-json`)).json()).toMatchObject({
    paths: {
      '/orders/{id}': { post: { operationId: 'OrdersController_place', parameters } },
      '/orders/{id}/remind': { post: { operationId: 'OrdersController_remind', parameters } },
    },
  })
  await expect.poll(() => output).toContain('invoice backlog')
  expect((await fetch(`${url}/orders/order-1`, { method: 'POST' })).status).toBe(201)
  await expect.poll(() => output).toContain('invoice order-1')
  await expect.poll(() => output).toContain('invoice shipped order-1')

  child.kill('SIGTERM')
  // After its hooks, Nest ends the process with the signal that it received.
  expect(await ended).toEqual([null, 'SIGTERM'])
  expect(output.match(/(?<=Seen: ).*/g)).toEqual([
    'bootstrap, relay new',
    'bootstrap, relay new',
    'invoice backlog',
    'invoice order-1',
    'invoice shipped order-1',
    'destroy, relay stopped',
    'destroy, relay stopped',
  ])
}

describe('a project from the CLI of NestJS', () => {
  let place = ''
  const tarballs: string[] = []

  beforeAll(async () => {
    place = await mkdtemp(join(tmpdir(), 'inorder-nestjs-'))
    const packed = await packPackages(join(place, 'packed'))
    tarballs.push(...['core', 'nestjs', 'relay-memory'].flatMap((name) => packed[`@inorder/${name}`] ?? []))
  }, installMs)

  afterAll(() => rm(place, { recursive: true, force: true }), installMs)

  for (const [major, packages] of Object.entries(companions)) {
    test(`${major} passes its tests, publishes and ends on SIGTERM`, { timeout: 3 * installMs }, async (context) => {
      const name = `project-${major}`
      const cwd = join(place, name)
      const answers = ['--skip-git', '--skip-install', '--package-manager', 'npm']
      await runCommand('npx', ['--yes', `@nestjs/cli@${major}`, 'new', name, ...answers], { cwd: place })
      await addSources(cwd)
      // This test never lints, and npm installs nothing while the linter of Nest 12 asks for a peer that the registry does not have yet.
      await runCommand('npm', ['pkg', 'delete', 'devDependencies.oxlint', 'devDependencies.oxlint-tsgolint'], { cwd })
      const options = ['--no-audit', '--no-fund', '--ignore-scripts']
      await runCommand('npm', ['install', ...options, ...tarballs, ...packages, 'pg@8', '@types/pg@8'], { cwd })
      await runCommand('npm', ['run', 'build'], { cwd })
      const patient = ['--', '--testTimeout=60000']
      await runCommand('npm', ['test', ...patient], { cwd })
      await runCommand('npm', ['run', 'test:e2e', ...patient], { cwd, env: { DATABASE_URL: await freshDatabase() } })
      await serveOneOrder(cwd, context)
    })
  }
})
