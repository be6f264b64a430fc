import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { createOutbox, fromPg } from '@inorder/core'
import { freePort, freshDatabase, runCommand, until } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { packPackages } from '../../tools/pack-packages.mjs'

/** An npm install took 6 minutes while other tests kept the machine busy, and Next.js compiles before it starts. */
const installMs = 600_000

const packages = [
  'pg@8',
  '@nestjs/common@11',
  '@nestjs/core@11',
  '@nestjs/platform-express@11',
  'reflect-metadata',
  'rxjs@7',
  'next@16',
  'react@19',
  'react-dom@19',
]

/** The files of an application, as docs/topics/dashboard.md shows them. */
const files = {
  'dashboard.mjs': `
import { fromPg } from '@inorder/core'
import { createDashboard } from '@inorder/dashboard'
import pg from 'pg'
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 2 })
export const dashboard = createDashboard({ client: fromPg(pool), authorize: () => 'jane' })
`,
  'app/outbox/[[...path]]/route.js': `
import { dashboard } from '../../../dashboard.mjs'
export const GET = dashboard.fetch
export const POST = dashboard.fetch
`,
  'nest.mjs': `
import 'reflect-metadata'
import { Module } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { dashboard } from './dashboard.mjs'
class AppModule {}
Module({})(AppModule)
const app = await NestFactory.create(AppModule)
app.setGlobalPrefix('api')
app.useBodyParser('urlencoded', { extended: true })
app.use('/outbox', (request, response) => void dashboard.node(request, response))
await app.listen(process.env.PORT)
`,
}

let place = ''
beforeAll(async () => {
  place = await mkdtemp(join(tmpdir(), 'inorder-dashboard-'))
  const packed = await packPackages(join(place, 'packed'))
  const tarballs = ['core', 'dashboard'].flatMap((name) => packed[`@inorder/${name}`] ?? [])
  for (const [file, text] of Object.entries({ ...files, 'package.json': '{ "private": true }' })) {
    await mkdir(dirname(join(place, file)), { recursive: true })
    await writeFile(join(place, file), text)
  }
  await runCommand('npm', ['install', '--no-audit', '--no-fund', ...tarballs, ...packages], { cwd: place })
}, installMs)
afterAll(() => rm(place, { recursive: true, force: true }), installMs)

test.each([
  ['NestJS with a global prefix and a body parser', [], ['nest.mjs']],
  ['a route of Next.js', ['node_modules/next/dist/bin/next', 'build'], ['node_modules/next/dist/bin/next', 'start']],
])(
  'the packed dashboard shows its pages and takes its forms in %s',
  { timeout: installMs },
  async (_, build, start) => {
    const url = await freshDatabase()
    const pool = new pg.Pool({ connectionString: url })
    const outbox = createOutbox({ client: fromPg(pool) })
    await outbox.migrate()
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 't', key: 'k', payload: 1 }))
    await outbox.close()
    await pool.end()

    const port = await freePort()
    const env = { ...process.env, DATABASE_URL: url, PORT: String(port), NEXT_TELEMETRY_DISABLED: '1' }
    if (build.length > 0) await runCommand('node', build, { cwd: place, env })
    const server = spawn(process.execPath, start, { cwd: place, env, stdio: 'ignore' })
    try {
      const pages = `http://localhost:${port}/outbox`
      const first = await until(() => fetch(pages), { timeoutMs: 60_000 })
      expect(await first.text()).toContain('No relay is running')
      for (const page of ['now', 'blocked', 'style.css', 'event?id=1', 'search?q=k'])
        expect([page, (await fetch(`${pages}/${page}`)).status]).toEqual([page, 200])
      const body = new URLSearchParams({ verb: 'pause', topic: 't', reason: 'a test' })
      const headers = { 'sec-fetch-site': 'same-origin' }
      const answer = await fetch(`${pages}/action`, { method: 'POST', body, headers })
      expect(await answer.text()).toContain('Paused.')
    } finally {
      server.kill()
      await once(server, 'exit')
    }
  },
)
