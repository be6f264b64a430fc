import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type * as Core from '@inorder/core'
import { freePort, until } from '@inorder/harness'
import type * as Memory from '@inorder/relay-memory'
import type * as Telemetry from '@inorder/telemetry'
import type { Command } from 'commander'
import pg from 'pg'
import type * as Cli from '../../packages/cli/src/run.ts'
import type * as Dashboards from '../../packages/dashboard/src/index.ts'
import { effectiveDefaults, importSourceOf } from './effective-defaults.ts'
import { commandLines, fillSql, pages, unsentSql } from './samples.ts'
import { fieldsOf } from './surface.ts'

// Uses the packages of a folder on an empty database, and prints their surface as JSON. Arguments: the folder and the URL.

const [folder = '', url = ''] = process.argv.slice(2)
const urlOf = (path: string): string => pathToFileURL(join(folder, 'packages', path)).href
const core = (await import(urlOf('core/src/index.ts'))) as typeof Core
const cli = (await importSourceOf('createProgram', urlOf('cli'))) as typeof Cli
const { createDashboard } = (await import(urlOf('dashboard/src/index.ts'))) as typeof Dashboards
const { brokerMetricNames, handlerMetricNames, metricNames } = (await import(
  urlOf('telemetry/src/index.ts')
)) as typeof Telemetry
const { memoryBroker, memoryPublisher, memoryReceiver } = (await import(
  urlOf('relay-memory/src/index.ts')
)) as typeof Memory

const surface = new Map<string, string>()
const pool = new pg.Pool({ connectionString: url })
const client = core.fromPg(pool)
const place = await mkdtemp(join(tmpdir(), 'inorder-surface-'))
let cwd = place
// The search for a configuration ends there.
await mkdir(join(place, '.git'))

function ioOf(write: (text: string | Uint8Array) => unknown, signal: AbortSignal): Parameters<typeof cli.run>[1] {
  const env = { DATABASE_URL: url }
  return { stdout: { write }, stderr: { write: () => undefined }, env, cwd, interactive: false, signal }
}

function noteFlags(command: Command, path: string): void {
  for (const alias of [command.name(), ...command.aliases()]) surface.set(`command ${path} as ${alias}`, 'present')
  for (const option of command.options) {
    const name = `flag ${option.long ?? ''} of ${path}`
    surface.set(name, option.required ? 'with a value' : 'without a value')
    if (option.variadic) surface.set(`${name} with a list`, 'present')
    if (option.defaultValue !== undefined) surface.set(`default of ${name}`, JSON.stringify(option.defaultValue))
    for (const choice of option.argChoices ?? []) surface.set(`${name} as ${choice}`, 'present')
  }
  for (const each of command.commands) noteFlags(each, `${path} ${each.name()}`)
}

async function noteAnswer(line: string): Promise<unknown[]> {
  let output = ''
  const interrupt = new AbortController()
  function write(text: string | Uint8Array): void {
    output += String(text)
    if (/^(tail|dashboard)/.test(line)) interrupt.abort(new Error('SIGINT'))
  }
  const io = ioOf(write, AbortSignal.any([interrupt.signal, AbortSignal.timeout(60_000)]))
  surface.set(`exit code of inorder ${line}`, String(await cli.run([...line.split(' '), '--json'], io)))
  const objects = output.split('\n').flatMap((text) => (text === '' ? [] : [JSON.parse(text) as unknown]))
  // Findings of the doctor also depend on what other tests do on the server.
  for (const [path, value] of objects.flatMap((each) => fieldsOf(each, `JSON of inorder ${line}: `)))
    if (!line.startsWith('doctor') || !/\.(evidence|fix)\b/.test(path)) surface.set(path, value)
  return objects
}

async function noteRoutes(): Promise<void> {
  await using dashboard = createDashboard({ client, authorize: () => 'jane', consumers: [{ name: 'billing' }] })
  for (const page of pages)
    surface.set(
      `route /${page} of the dashboard`,
      String((await dashboard.fetch(new Request(`http://localhost/${page}`))).status),
    )
}

async function writeConfig(http: object): Promise<void> {
  const config = `import { memoryBroker, memoryPublisher } from '${urlOf('relay-memory/src/index.ts')}'
export default {
  http: ${JSON.stringify(http)},
  relay: { publisher: memoryPublisher(memoryBroker()) },
  reader: { name: 'empty', empties: false, async *read() {} },
}`
  // Node keeps a module by its path.
  cwd = await mkdtemp(join(place, 'project-'))
  await writeFile(join(cwd, 'inorder.config.mjs'), config)
}

async function noteProbes(): Promise<void> {
  const port = await freePort()
  await writeConfig({ host: '127.0.0.1', port })
  await pool.query(unsentSql)
  const stop = new AbortController()
  const ended = cli.run(
    ['relay', 'run'],
    ioOf(() => undefined, stop.signal),
  )
  const ask = (route: string): Promise<Response> => fetch(`http://127.0.0.1:${port}${route}`)
  const metrics = async (): Promise<string> => (await ask('/metrics')).text()
  const working = async (): Promise<void> => {
    if (!(await ask('/readyz')).ok) throw new Error('The route /readyz of inorder relay run does not answer 200.')
    const text = await metrics()
    if (!text.includes('"acknowledged"')) throw new Error('/metrics counts no acknowledged event.')
    if (!text.includes('outbox_events{')) throw new Error('/metrics has no sample of the backlog.')
  }
  await until(working, { timeoutMs: 30_000 })
  for (const route of ['/livez', '/readyz']) {
    const answer = await ask(route)
    surface.set(`route ${route} of inorder relay run`, String(answer.status))
    for (const [path, value] of fieldsOf(await answer.json(), `JSON of ${route}: `)) surface.set(path, value)
  }
  surface.set('labels on /metrics that metricNames lacks', undeclaredLabels(await metrics()).join(', '))
  stop.abort(new Error('SIGTERM'))
  surface.set('exit code of inorder relay run', String(await ended))
}

function undeclaredLabels(text: string): string[] {
  const found = Object.values(metricNames).flatMap(({ prometheus, labels }) =>
    [...text.matchAll(new RegExp(`^${prometheus}(?:_count)?\\{.*`, 'gm'))]
      .flatMap(([line]) => line.match(/\w+(?==")/g) ?? [])
      .filter((label) => !label.startsWith('otel_') && !labels.includes(label))
      .map((label) => `${label} of ${prometheus}`),
  )
  return [...new Set(found)].sort()
}

async function noteSchema(): Promise<void> {
  const { rows } = await pool.query<{
    name: string
    type: string
  }>(`select 'column ' || table_schema || '.' || table_name || '.' || column_name "name", data_type::text "type"
from information_schema.columns where table_schema in ('outbox', 'inbox_billing')
union all select 'function ' || proname || '(' || pg_get_function_arguments(oid) || ')', pg_get_function_result(oid)
from pg_proc where pronamespace = 'outbox'::regnamespace`)
  for (const { name, type } of rows) surface.set(name, type)
}

noteFlags(
  cli.createProgram(
    ioOf(() => undefined, AbortSignal.abort()),
    [],
    () => undefined,
  ),
  'inorder',
)
for (const { prometheus, kind, unit, labels } of Object.values({
  ...metricNames,
  ...brokerMetricNames,
  ...handlerMetricNames,
})) {
  surface.set(`metric ${prometheus}`, `${kind} of ${unit}`)
  for (const label of labels) surface.set(`label ${label} of ${prometheus}`, 'present')
}
const broker = memoryBroker()
const parts = { publisher: memoryPublisher(broker), receiver: memoryReceiver(broker) }
// A small pool would lower the concurrency of a consumer.
const large = core.fromPg(new pg.Pool({ connectionString: url, max: 100 }))
for (const [name, value] of await effectiveDefaults(urlOf, large, parts)) surface.set(name, value)

for (const line of commandLines.onEmpty) await noteAnswer(line)
await noteSchema()
await pool.query(fillSql)
await noteRoutes()
for (const line of commandLines.onFilled) await noteAnswer(line)
await noteProbes()
// Its reader has none of the events that the relay has published.
await noteAnswer('verify')
await writeConfig({ port: 9464 })
const [plan] = (await noteAnswer('relay run --dry-run')) as { http?: string }[]
surface.set('default of http.host', String(plan?.http))
await pool.end()
await rm(place, { recursive: true })
console.log(JSON.stringify(Object.fromEntries(surface)))
