import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { createOutbox, fromPg } from '@inorder/core'
import { until } from '@inorder/harness'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { databaseFixture, type DatabaseFixture } from './database.ts'
import { folderWithConfig, startInorder } from './program.ts'

const folder = fileURLToPath(new URL('../../../docs/samples/how-to/relay-process/', import.meta.url))
const read = (name: string): string => readFileSync(`${folder}${name}`, 'utf8')

interface Deployment {
  readonly spec: {
    readonly replicas: number
    readonly template: {
      readonly spec: {
        readonly terminationGracePeriodSeconds: number
        readonly containers: readonly {
          readonly args: readonly string[]
          readonly ports: readonly { readonly containerPort: number }[]
          readonly livenessProbe: { readonly httpGet: { readonly path: string } }
          readonly readinessProbe: { readonly httpGet: { readonly path: string } }
        }[]
      }
    }
  }
}

const pod = (parse(read('deployment.yaml')) as Deployment).spec
const [container] = pod.template.spec.containers
const unit = read('inorder-relay.service')
const unitArgs = (/^ExecStart=\S+ (.+)$/m.exec(unit)?.[1] ?? '').split(' ')
const unitSeconds = Number(/^TimeoutStopSec=(\d+)$/m.exec(unit)?.[1])
const podArgs = container?.args ?? []

test('the guide shows exactly the file that init writes', { timeout: 60_000 }, async () => {
  const project = folderWithConfig()
  expect(await startInorder(['init', '--broker', 'redis-streams'], project).end).toMatchObject({ how: 0 })
  const written = readFileSync(`${project}/inorder.config.ts`, 'utf8')
  expect(read('inorder.config.ts')).toBe(written)
  expect(read('../../../topics/run-a-relay.md')).toContain(written)
})

test('the probes of the deployment are routes of the process, on its configured port', () => {
  expect([container?.livenessProbe.httpGet.path, container?.readinessProbe.httpGet.path]).toEqual(['/livez', '/readyz'])
  expect(read('inorder.config.ts')).toContain(`http: { port: ${container?.ports[0]?.containerPort ?? 0} }`)
})

describe.each([
  ['the unit', unitArgs, unitSeconds],
  ['the deployment', podArgs, pod.template.spec.terminationGracePeriodSeconds],
])('the process that %s starts', (_, args, seconds) => {
  let fixture: DatabaseFixture

  beforeEach(async () => {
    fixture = await databaseFixture()
    return async () => fixture.pool.end()
  })

  test('has more time to stop than its grace, and exits with 0', { timeout: 60_000 }, async () => {
    const grace = Number(args[args.indexOf('--grace') + 1])
    expect(seconds * 1000).toBeGreaterThanOrEqual(grace + 15_000)
    // The broker is down, which is no reason to restart the process.
    const env = { ...process.env, DATABASE_URL: fixture.url, REDIS_URL: 'redis://127.0.0.1:1' }
    const onFreePort = folderWithConfig(read('inorder.config.ts').replace('port: 8080', 'port: 0'))
    const program = startInorder(args, onFreePort, onTestFinished, env)
    await program.shows(/owns 256 of 256 slots/)
    const [base = ''] = /http:\/\/[^\s"]+/.exec(await program.shows(/answers at http:\/\/[^\s"]+/)) ?? []
    await program.shows(/is unavailable/)
    const asked = await Promise.all(['livez', 'readyz', 'metrics'].map((path) => fetch(`${base}/${path}`)))
    expect(asked.map(({ status }) => status)).toEqual([200, 200, 200])
    const operator = createOutbox({ client: fromPg(fixture.pool) }).operator({ actor: 'test' })
    expect((await operator.relays()).filter(({ live }) => live)).toHaveLength(1)
    program.process.kill('SIGTERM')
    expect(await program.end).toMatchObject({ how: 0 })
    await until(async () => expect(await operator.relays()).toEqual([]), { timeoutMs: 5000 })
  })
})
