import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createOutbox, fromPg } from '@inorder/core'
import { available, freshDatabase, startRedis, until } from '@inorder/harness'
import { redisStreamsReader } from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { databaseFixture, type DatabaseFixture } from './database.ts'
import { folderWithConfig, startInorder } from './program.ts'
import { inorder, objects } from './terminal.ts'

let fixture: DatabaseFixture
let url: string

beforeEach(async () => {
  fixture = await databaseFixture()
  url = fixture.url
  return async () => fixture.pool.end()
})

/** A separate publisher without an import: these tests are about the process around it, and publish nothing. */
const config = (publish: string, more = ''): string => `
const inner = {
  name: 'own',
  capabilities: {
    maxEventBytes: 1000, maxRun: 10, order: 'key', dedupe: { by: 'none', windowMs: 0 }, fence: 'none',
    tombstones: true, headers: true, confirms: 'memory',
  },
  connect: async () => {},
  destination: ({ topic }) => topic,
  publish: async (run) => ({ acknowledged: run.length }),
  check: async () => ({ ok: true, findings: [] }),
  close: async () => {},
}
export default { relay: { publisher: { ...inner, publish: ${publish} } }, ${more} }
`
const plain = config('inner.publish')
const hangs = config('() => new Promise(() => {})')

describe.skipIf(!available('redis', { own: true }))('a process that is stopped while it publishes', () => {
  test('settles acknowledged events, and nothing is lost or duplicated', { timeout: 120_000 }, async () => {
    await using redis = await startRedis()
    await fixture.insert(600, { key: `'k' || (n % 20)` })
    // The broker stores a batch half a second before the relay receives the answer.
    const folder = folderWithConfig(`
import { setTimeout as delay } from 'node:timers/promises'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
export default {
  url: ${JSON.stringify(url)},
  relay: {
    batchSize: 2,
    publisher() {
      const inner = redisStreamsPublisher({ connection: ${JSON.stringify(redis.url)} })
      return {
        ...inner,
        async publish(run: Parameters<typeof inner.publish>[0], signal: AbortSignal) {
          const result = await inner.publish(run, signal)
          await delay(500)
          return result
        },
      }
    },
  },
}`)
    const client = new Redis(redis.url)
    onTestFinished(() => client.disconnect())
    const program = startInorder(['relay', 'run'], folder)
    await until(
      async () => {
        expect(await client.xlen('orders')).toBeGreaterThan(50)
      },
      { timeoutMs: 30_000 },
    )
    program.process.kill('SIGTERM')
    const end = await program.end
    expect(end, end.stderr).toMatchObject({ how: 0, stdout: '' })
    expect(end.stderr).toMatch(/info {2}stops: interrupted by SIGTERM\n/)
    expect(end.stderr).toMatch(/all outcomes are stored; published \d+ events\n$/)
    const atBroker = (await client.xrange('orders', '-', '+')).length
    expect(atBroker).toBeLessThan(600)
    expect(await published()).toBe(atBroker)

    const rest = startInorder(['relay', 'run'], folder)
    await until(async () => expect(await published()).toBe(600), { timeoutMs: 60_000 })
    rest.process.kill('SIGINT')
    expect(await rest.end).toMatchObject({ how: 0 })
    await using outbox = createOutbox({ client: fromPg(fixture.pool) })
    const reader = redisStreamsReader({ connection: redis.url, streams: ['orders'] })
    expect(await outbox.operator({ actor: 'jane' }).verify(reader)).toMatchObject({ ok: true, duplicates: 0, gaps: 0 })
  })

  async function published(): Promise<number> {
    const { rows } = await fixture.pool.query<{ n: number }>(
      `select count(*)::int n from outbox.events where status = 'published'`,
    )
    return rows[0]?.n ?? 0
  }
})

test('instrumentations do not change the trace context of a message, even without metrics', async () => {
  await fixture.insert(1)
  const source = `
import { AsyncLocalStorage } from 'node:async_hooks'
import { context, createContextKey, ROOT_CONTEXT } from '@opentelemetry/api'
const active = new AsyncLocalStorage()
context.setGlobalContextManager({
  active: () => active.getStore() ?? ROOT_CONTEXT,
  with: (given, work, self, ...args) => active.run(given, () => work.apply(self, args)),
  bind: (_, target) => target,
  enable() { return this },
  disable() { return this },
})
const suppressed = createContextKey('OpenTelemetry SDK Context Key SUPPRESS_TRACING')
${config(`async (run) => {
  console.log('suppressed: ' + context.active().getValue(suppressed))
  return { acknowledged: run.length }
}`)}`
  const program = startInorder(['--url', url, 'relay', 'run'], folderWithConfig(source))
  expect(await program.shows(/suppressed: .*/)).toBe('suppressed: true')
  program.process.kill('SIGTERM')
  expect(await program.end).toMatchObject({ how: 0 })
})

test('a second signal ends the process immediately, whatever is in flight', { timeout: 60_000 }, async () => {
  await fixture.insert(1)
  const program = startInorder(['--url', url, 'relay', 'run'], folderWithConfig(hangs))
  await program.shows(/owns 256 of 256 slots/)
  program.process.kill('SIGTERM')
  await program.shows(/stops: interrupted by SIGTERM/)
  program.process.kill('SIGTERM')
  expect(await program.end).toMatchObject({ how: 130 })
})

describe('probes', () => {
  test('keep the relay alive and ready while the broker is down', async () => {
    const away = config('inner.publish', `http: { port: 0, host: '127.0.0.1' }`).replace(
      '{ ...inner,',
      `{ ...inner, connect: () => Promise.reject(new Error('ECONNREFUSED broker')),`,
    )
    const asked = await whileItRuns(away, async (base) => ({
      live: await fetch(`${base}/livez`),
      ready: await fetch(`${base}/readyz`),
      metrics: await fetch(`${base}/metrics`),
      head: await fetch(`${base}/livez?x`, { method: 'HEAD' }),
      post: await fetch(`${base}/livez`, { method: 'POST' }),
      other: await fetch(`${base}/`),
    }))
    expect([asked.answers.live.status, asked.answers.ready.status, asked.answers.head.status]).toEqual([200, 200, 200])
    expect(await asked.answers.ready.json()).toEqual({
      ok: true,
      checks: {
        running: { ok: true },
        schema: { ok: true },
        database: { ok: true },
        lease: { ok: true },
        broker: { ok: true },
        loop: { ok: true },
      },
    })
    expect(asked.answers.metrics.status).toBe(200)
    expect(await asked.answers.metrics.text()).toContain('outbox_slots_owned{')
    expect([asked.answers.post.status, asked.answers.post.headers.get('allow')]).toEqual([405, 'GET, HEAD'])
    expect(asked.answers.other.status).toBe(404)
    expect(asked.stderr).toMatch(/warn {2}own is unavailable: Error: ECONNREFUSED broker\. Its events wait/)
  })

  test('keep a relay with another broker alive, but not ready', async () => {
    await fixture.pool.query(`insert into outbox.brokers (relay_group, hosts, id, seen_on)
      values ('default', 'broker.example.com', '', concat(extract(epoch from pg_postmaster_start_time()), ' ', current_database()))`)
    const laptop = config(
      `inner.publish, identity: { hosts: () => ['localhost'] }`,
      `http: { port: 0, host: '127.0.0.1' }`,
    )
    const { answers } = await whileItRuns(laptop, (base) =>
      Promise.all([fetch(`${base}/livez`), fetch(`${base}/readyz`)]),
    )
    expect(answers.map(({ status }) => status)).toEqual([200, 503])
    expect(await answers[1].text()).toContain('the relay stands by')
  })

  /** Asks while the relay runs in this process, then interrupts it. */
  async function whileItRuns<T>(
    source: string,
    ask: (base: string) => Promise<T>,
  ): Promise<{ answers: T; stderr: string }> {
    const interrupt = new AbortController()
    let asking: Promise<T> | undefined
    const ended = await inorder(['--url', url, 'relay', 'run'], {
      cwd: folderWithConfig(source),
      interrupt,
      async onText(_, all) {
        const hasTried = /is unavailable|stands by/
        if (asking !== undefined || !all.includes('owns') || !hasTried.test(all)) return
        await (asking = ask(/answers at (\S+)/.exec(all)?.[1] ?? ''))
        interrupt.abort(new Error('Ctrl-C'))
      },
    })
    expect(ended, ended.stderr).toMatchObject({ code: 0 })
    return { answers: (await asking) as T, stderr: ended.stderr }
  }
})

test("--json logs one object a line, including the output of the configuration's own listeners", async () => {
  const folder = folderWithConfig(
    config('inner.publish').replace(
      '} }, }',
      '}, onSignal: async ({ kind }) => { if (kind === "stopped") console.error("told"); throw new Error("rejects") } } }',
    ),
  )
  const { code, stdout, stderr } = await inorder(['--url', url, '--json', 'relay', 'run'], {
    cwd: folder,
    interruptAt: '"signal":"slots"',
  })
  expect([code, stdout]).toEqual([0, ''])
  const entries = objects({ code, stdout: stderr, stderr: '' })
  expect(entries.map(({ level, signal }) => [level, signal])).toEqual([
    ['info', 'slots'],
    ['info', 'started'],
    ['info', undefined],
    ['info', 'stopped'],
    ['info', undefined],
  ])
  expect(entries[0]).toMatchObject({ message: 'owns 256 of 256 slots', owned: 256, gained: 256, lost: 0 })
})

describe('a relay that cannot start reports in one line', () => {
  test.each<[string, string | undefined, number, RegExp]>([
    ['no configuration', undefined, 2, /^No relay is configured\. Export relay: \{ publisher \}/],
    ['a configuration without a relay', 'export default {}', 2, /^No relay is configured\./],
    [
      'a package that is not installed',
      `import '@inorder/relay-pigeons'\nexport default {}`,
      2,
      /cannot be read: .*@inorder\/relay-pigeons.*README\.md#install/,
    ],
    [
      'a publisher that cannot be created',
      `export default { relay: { publisher() { throw new Error('no brokers named') } } }`,
      2,
      /^Cannot create the publisher of the configuration: no brokers named/,
    ],
    ['an invalid publisher', 'export default { relay: { publisher: {} } }', 2, /^outbox\.relay: publisher must have/],
    ['an unknown option', plain.replace('relay: {', 'relay: { speed: 1,'), 2, /speed is not an option/],
    ['an unknown setting', `export default { relays: {} }`, 2, /relays is not an option/],
    ['a wrong port', config('inner.publish', 'http: { port: 70000 }'), 2, /http\.port must be a whole number/],
  ])('%s', async (_, source, code, message) => {
    const ended = await inorder(['--url', url, 'relay', 'run'], { cwd: folderWithConfig(source) })
    expect(ended).toMatchObject({ code, stdout: '', stderr: expect.stringMatching(message) as string })
    expect(ended.stderr.trimEnd().split('\n')).toHaveLength(1)
  })

  test('a port in use, before anything is registered', async () => {
    const taken = createServer().listen(0, '127.0.0.1')
    onTestFinished(() => void taken.close())
    await until(() => expect(taken.listening).toBe(true), { timeoutMs: 5000 })
    const { port } = taken.address() as AddressInfo
    const source = config('inner.publish', `http: { port: ${port}, host: '127.0.0.1' }`)
    const ended = await inorder(['--url', url, 'relay', 'run'], { cwd: folderWithConfig(source) })
    expect(ended).toEqual({
      code: 1,
      stdout: '',
      stderr: `Cannot listen on 127.0.0.1:${port}, http of the configuration: another process uses the port. Choose another port.\n`,
    })
    expect((await fixture.pool.query('select 1 from outbox.relays')).rows).toEqual([])
  })

  test('a missing or outdated schema, and an unreachable database', async () => {
    const cwd = folderWithConfig(plain)
    const missing = await inorder(['--url', await freshDatabase(), 'relay', 'run'], { cwd })
    expect(missing).toMatchObject({ code: 1, stderr: expect.stringMatching(/^There is no outbox in schema/) as string })
    await fixture.pool.query('update outbox.settings set version = 0')
    const behind = await inorder(['--url', url, 'relay', 'run'], { cwd })
    expect(behind).toMatchObject({ code: 1, stderr: expect.stringMatching(/^The outbox in schema.*Run/) as string })
    const away = await inorder(['--url', 'postgres://127.0.0.1:1/x', 'relay', 'run'], { cwd })
    expect(away).toMatchObject({ code: 3 })
    expect(away.stderr.trimEnd().split('\n')).toHaveLength(1)
  })
})
