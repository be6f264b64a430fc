import { EventEmitter, once } from 'node:events'
import { userInfo } from 'node:os'
import { createOutbox, fromPg } from '@inorder/core'
import { freePort, freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { consumerFixture } from '../../core/test/support/consumer-fixture.ts'
import { folderWithConfig } from './program.ts'
import { type Ended, inorder } from './terminal.ts'

type Variables = Record<string, string>

const secret = 'a-secret-of-this-test'
const config = `
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
export default { relay: { publisher: () => memoryPublisher(memoryBroker()) } }
`

let database: string
let pool: pg.Pool
beforeAll(async () => {
  database = await freshDatabase()
  pool = new pg.Pool({ connectionString: database })
  await createOutbox({ client: fromPg(pool) }).migrate()
})
afterAll(() => pool.end())

/** Runs a command until it prints the address of its dashboard. */
async function serve(args: string[], env: Variables = {}): Promise<{ url: string; stop: () => Promise<Ended> }> {
  const interrupt = new AbortController()
  const printed = new EventEmitter()
  const ended = inorder(args.includes('--url') ? args : ['--url', database, ...args], {
    env,
    interrupt,
    cwd: folderWithConfig(args.includes('relay') ? config : undefined),
    onText: (text) => text.match(/http:[^\s"]+/g)?.forEach((url) => printed.emit('url', url)),
  })
  const stop = (): Promise<Ended> => {
    interrupt.abort(new Error('Ctrl-C'))
    return ended
  }
  onTestFinished(async () => {
    await stop()
  })
  const endedEarly = ended.then(({ stderr }) => Promise.reject(new Error(`It printed no address: ${stderr}`)))
  const [url] = (await Promise.race([once(printed, 'url'), endedEarly])) as [string]
  return { url, stop }
}

describe.each([
  ['inorder dashboard', ['dashboard', '--port', '0']],
  ['inorder --json dashboard', ['--json', 'dashboard', '--port', '0']],
  ['inorder relay run --dashboard', ['relay', 'run', '--dashboard', '0']],
])('%s', (topic, args) => {
  it('admits only the link that it prints, and records actions under the name of the user', async () => {
    const { url } = await serve(args)
    const { origin, search } = new URL(url)
    expect([(await fetch(url)).status, (await fetch(origin)).status]).toEqual([200, 403])
    const body = new URLSearchParams({ verb: 'pause', topic, reason: 'a test' })
    await fetch(`${origin}/action${search}`, { method: 'POST', body, headers: { origin } })
    const { rows } = await pool.query('select actor from outbox.audit where strpos(filter::text, $1) > 0', [
      `${topic}"`,
    ])
    expect(rows).toEqual([{ actor: userInfo().username }])
  })

  it('lets the visitor choose among the outboxes of --schemas', async () => {
    const { url } = await serve([...args, '--schemas', 'out*'])
    expect(await (await fetch(url)).text()).toContain('href="~outbox/now"')
  })

  it('takes its host and secret from the environment as Windows saves them, and never prints the secret', async () => {
    const env = { INORDER_DASHBOARD_HOST: '127.0.0.1\r', INORDER_DASHBOARD_SECRET: `"${secret}"\r` }
    const { url, stop } = await serve(args, env)
    expect(url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/)
    expect([(await fetch(`${url}?secret=${secret}`)).status, (await fetch(url)).status]).toEqual([200, 403])
    expect(JSON.stringify(await stop())).not.toContain(secret)
  })
})

describe('inorder dashboard --host', () => {
  it('listens there, whatever host the environment names', async () => {
    const env = { INORDER_DASHBOARD_HOST: 'localhost', INORDER_DASHBOARD_SECRET: secret }
    const { url } = await serve(['dashboard', '--port', '0', '--host', '127.0.0.1'], env)
    expect([new URL(url).hostname, (await fetch(`${url}?secret=${secret}`)).status]).toEqual(['127.0.0.1', 200])
  })

  it.each<[string, string, Variables, string]>([
    ['no secret', '127.0.0.1', {}, 'Set INORDER_DASHBOARD_SECRET'],
    ['an empty secret', '127.0.0.1', { INORDER_DASHBOARD_SECRET: '""' }, 'Set INORDER_DASHBOARD_SECRET'],
    ['a short secret', '127.0.0.1', { INORDER_DASHBOARD_SECRET: 'hunter2' }, 'INORDER_DASHBOARD_SECRET must be'],
    ['an empty host', '', { INORDER_DASHBOARD_SECRET: secret }, 'It must be an address'],
    ['a host with a port', 'localhost:80', { INORDER_DASHBOARD_SECRET: secret }, 'without a port'],
  ])('exits with 2 for %s', async (_, host, env, problem) => {
    const { code, stderr } = await inorder(['--url', database, 'dashboard', '--port', '0', '--host', host], { env })
    expect([code, stderr]).toEqual([2, expect.stringContaining(problem)])
    expect(stderr).not.toContain('hunter2')
  })
})

describe('inorder dashboard with shards', () => {
  it.each([
    [
      ['--outbox', 'eu', '--outbox', 'us'],
      ['outbox eu', 'outbox us', 'inbox of billing/a', 'inbox of billing/b'],
    ],
    [
      ['--outbox', 'us', '--consumer', 'billing/b'],
      ['outbox us', 'inbox of billing/b'],
    ],
    [[], ['outbox', 'inbox of billing/a', 'inbox of billing/b']],
  ])('shows the places of %j, and no password', async (flags, places) => {
    await using fixture = await consumerFixture()
    const dead = `postgres://jane:hunter2@127.0.0.1:${await freePort()}/shop`
    const { url, stop } = await serve(['dashboard', '--port', '0', ...flags], {
      INORDER_OUTBOXES: `eu=${dead} us=${database}`,
      INORDER_CONSUMERS: `billing/a=${dead} billing/b=${fixture.url}`,
    })
    const page = await (await fetch(url.replace('?', 'failures?'))).text()
    expect(page.match(/(?<=<h2>In the )[^<]+/g)).toEqual(places)
    expect(page.match(/has no failed or held event/g)).toHaveLength(2)
    expect(page + JSON.stringify(await stop())).not.toContain('hunter2')
  })

  it('refuses --schemas if the settings list shards', async () => {
    const env = { INORDER_OUTBOXES: `eu=${database}` }
    const { code, stderr } = await inorder(['dashboard', '--port', '0', '--schemas', '*'], { env })
    expect([code, stderr]).toEqual([2, expect.stringContaining('leave out --schemas')])
  })
})

describe('inorder dashboard in the database of a consumer', () => {
  it.each([
    ['opens the only inbox', false, [], /<title>.* \/ inbox_billing ·/],
    ['lists the inbox and the outbox', true, [], /~inbox_billing\/now.*~outbox\/now/s],
    ['shows only the schema that is named', true, ['--schema', 'outbox'], /<title>.* \/ outbox ·/],
  ])('%s', async (_, hasOutbox, flags, expected) => {
    await using fixture = await consumerFixture()
    if (hasOutbox) await createOutbox({ client: fromPg(fixture.pool) }).migrate()
    const { url, stop } = await serve(['--url', fixture.url, 'dashboard', '--port', '0', ...flags])
    const entered = await fetch(url, { redirect: 'manual' })
    const cookie = entered.headers.get('set-cookie')?.split(';')[0] ?? ''
    expect(await (await fetch(new URL('/', url), { headers: { cookie } })).text()).toMatch(expected)
    await stop()
  })
})
