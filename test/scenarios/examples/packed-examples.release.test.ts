import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runCommand } from '@inorder/harness'
import { beforeAll, describe, expect, test } from 'vitest'
import { exampleFolder, exampleNames, outputOf, variablesOf } from '../../../tools/example/example-folder.ts'
import { installPacked, type SharedDownloads } from '../../../tools/example/install-packed.ts'
import { canStart, startServers } from '../../../tools/example/servers.ts'
import { packPackages } from '../../../tools/pack-packages.mjs'
import { proveBrokerExample } from './prove-broker-example.ts'
import { environmentWith, freshDatabases, startExample } from './start-example.ts'

const installMs = 300_000
const runMs = 120_000
const quietly = (): void => undefined

let shared: SharedDownloads

beforeAll(async () => {
  const place = mkdtempSync(join(tmpdir(), 'inorder-tarballs-'))
  shared = { tarballs: await packPackages(place), cache: join(place, 'npm-cache') }
  return () => rmSync(place, { recursive: true })
}, installMs)

for (const name of exampleNames()) {
  const source = exampleFolder(name)
  const names = variablesOf(source)
  describe.skipIf(!canStart(names))(`the example ${name}, copied and installed with the tarballs,`, () => {
    let folder = ''
    let variables: Record<string, string> = {}

    beforeAll(async () => {
      const installed = await installPacked(source, quietly, shared)
      folder = installed.folder
      return () => installed[Symbol.dispose]()
    }, installMs)

    beforeAll(async () => {
      const databases = await freshDatabases(source)
      const servers = await startServers(
        names.filter((variable) => !(variable in databases)),
        quietly,
      )
      variables = { ...servers.variables, ...databases }
      return () => servers[Symbol.asyncDispose]()
    })

    // First, because it needs empty servers.
    if (existsSync(join(source, 'src/consume.ts')))
      test(
        'applies every event once and in order, although one of two consumers is killed',
        { timeout: 2 * runMs },
        () => proveBrokerExample(folder, variables),
      )

    test('ends as its README shows, also when it runs again on the same servers', { timeout: 2 * runMs }, async () => {
      const shown = outputOf(readFileSync(join(source, 'README.md'), 'utf8'))
      for (const _ of ['first', 'again']) {
        const end = await startExample(folder, variables, { mostMs: runMs })
        expect(end, end.stderr + end.stdout).toMatchObject({ how: 0, leftRunning: [] })
        expect(end.stdout.split('\n')).toEqual(expect.arrayContaining(shown))
      }
    })

    test.each(names)('ends when %s is not set, and names it', async (variable) => {
      const end = await startExample(folder, { ...variables, [variable]: undefined }, { mostMs: 60_000 })
      expect(end).toMatchObject({ how: 1, leftRunning: [] })
      expect(end.stderr).toMatch(new RegExp(`^${variable} is not set\\. .*\\.env\\.example`, 'm'))
    })

    if (existsSync(join(source, 'test')))
      test('passes its own tests', { timeout: 2 * runMs }, async () => {
        const stdout = await runCommand('npx', ['vitest', 'run'], {
          cwd: folder,
          env: environmentWith({}),
        })
        expect(stdout).toMatch(/Tests +\d+ passed/)
      })
  })
}
