import { execFileSync } from 'node:child_process'
import { chownSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { available, freePort, type PostgresServer, startPgBouncer, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { explainConnection } from '../../../src/postgres/connection/connection-errors.ts'
import { diagnose } from '../../../src/entries/doctor.ts'
import { createInbox, createOutbox, fromPg, fromPostgresJs } from '../../../src/index.ts'
import { testPublisher } from '../../support/test-publisher.ts'

const publisher = testPublisher(({ length }) => ({ acknowledged: length }))

type Client = ReturnType<typeof fromPg<pg.Pool>>
type Failure = Error & { readonly code: string; readonly cause?: { readonly code?: string } }

let server: PostgresServer
let hbaFile: string
beforeAll(async () => {
  server = await startPostgres()
  const pool = poolOf(server.url())
  for (const statement of [
    "create role guarded login password 'right'",
    'create role rejected login',
    'create role plain login',
    'create role limited login connection limit 0',
    'create database closed',
    'revoke connect on database closed from public',
  ])
    await pool.query(statement)
  hbaFile = (await pool.query<{ hba_file: string }>('show hba_file')).rows[0]?.hba_file ?? ''
  const rules = 'host all guarded all scram-sha-256\nhost all rejected all reject\n'
  writeFileSync(hbaFile, `${rules}${readFileSync(hbaFile, 'utf8')}`)
  await pool.end()
  await server.restart()
})
afterAll(() => server.stop())

function poolOf(connectionString: string): pg.Pool {
  return new pg.Pool({ connectionString }).on('error', () => undefined)
}

/** The errors of migrate, relay, inbox, operator and doctor, in this order. */
function failuresOf(client: Client): Promise<Failure[]> {
  const outbox = createOutbox({ client })
  const calls = [
    outbox.migrate(),
    outbox.relay({ publisher }).start(),
    createInbox({ client }).purge({ consumer: 'billing' }),
    outbox.operator({ actor: 'test' }).counts(),
    diagnose({ client }),
  ]
  return Promise.all(
    calls.map((call) =>
      call.then(
        () => expect.unreachable(),
        (error: unknown) => error as Failure,
      ),
    ),
  )
}

async function expectRefusal(client: Client, code: string, advice: RegExp): Promise<void> {
  for (const error of await failuresOf(client)) {
    expect(error).toMatchObject({ code, message: expect.stringMatching(advice) as string })
    expect([error.code, error.cause?.code]).toContain('OPTIONS_INVALID')
    expect(inspect(error)).not.toMatch(/cretword|try again/i)
  }
}

const at = (user: string, rest = 'postgres'): string => `postgres://${user}@127.0.0.1:${String(server.port)}/${rest}`
const asking = (query: string): string => at('postgres:secretword', `postgres?${query}`)

describe('a fault that waiting cannot fix names what to change', () => {
  it.each<[string, () => string, string, RegExp]>([
    ['no TLS on the server', () => asking('sslmode=verify-full'), 'OPTIONS_INVALID', /sslmode=disable/],
    ['sslmode=prefer', () => asking('sslmode=prefer&uselibpqcompat=true'), 'OPTIONS_INVALID', /sslmode=prefer/],
    ['sslrootcert=system', () => asking('sslrootcert=system'), 'OPTIONS_INVALID', /Remove sslrootcert/],
    ['a missing file', () => asking('sslkey=missing.pem'), 'OPTIONS_INVALID', /missing\.pem.*sslkey/],
    ['a folder as a file', () => asking('sslrootcert=.'), 'OPTIONS_INVALID', /sslrootcert/],
    ['two hosts', () => at('u:secretword').replace('@', '@127.0.0.1:1,'), 'OPTIONS_INVALID', /only one host/],
    ['a malformed %', () => at('guarded:se%cdcretword'), 'OPTIONS_INVALID', /% as %25/],
    ['a wrong password', () => at('guarded:secretword'), '28P01', /Correct the user or the password/],
    ['a missing password', () => at('guarded'), 'OPTIONS_INVALID', /Correct the user or the password/],
    ['an unknown role', () => at('unknown'), '28000', /Correct the user/],
    ['an unknown database', () => at('postgres', 'unknown'), '3D000', /name of the database/],
    ['a rule of pg_hba.conf', () => at('rejected'), '28000', /Allow this host/],
    ['no right to connect', () => at('plain', 'closed'), '42501', /CONNECT/],
    ['an unknown setting', () => asking('options=-cunknown%3D1'), '42704', /parameters of the address/],
  ])('%s', async (_, address, code, advice) => {
    const pool = poolOf(address())
    onTestFinished(() => pool.end())
    await expectRefusal(fromPg(pool), code, advice)
  })

  it('an ended pool', async () => {
    const pool = poolOf(server.url())
    await pool.end()
    await expectRefusal(fromPg(pool), 'OPTIONS_INVALID', /The pool has ended/)
  })

  it('a client that cannot open connections', async () => {
    const client = fromPostgresJs({ options: {}, begin: () => undefined })
    await expectRefusal(client as unknown as Client, 'OPTIONS_INVALID', /fromPostgresJs\(sql, postgres\)/)
  })

  it.skipIf(!available('pgbouncer'))('a startup parameter that PgBouncer refuses', async () => {
    await using bouncer = await startPgBouncer({ port: server.port })
    const pool = poolOf(`${bouncer.url('postgres')}?statement_timeout=1000`)
    await expectRefusal(fromPg(pool), '08P01', /alter role NAME set statement_timeout/)
    await pool.end()
  })

  it.skipIf(!available('openssl'))('an untrusted certificate', async () => {
    await using secure = await startPostgres()
    const [key, certificate] = [join(secure.folder, 'tls.key'), join(secure.folder, 'tls.crt')]
    const request = ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=localhost']
    execFileSync('openssl', [...request, '-keyout', key, '-out', certificate], { stdio: 'ignore' })
    const { uid, gid } = statSync(secure.folder)
    chownSync(key, uid, gid)
    const admin = poolOf(secure.url())
    for (const [name, value] of Object.entries({ ssl_key_file: key, ssl_cert_file: certificate, ssl: 'on' }))
      await admin.query(`alter system set ${name} = '${value}'`)
    await admin.end()
    await secure.restart()
    const pool = poolOf(`${secure.url()}?sslmode=verify-full`)
    await expectRefusal(fromPg(pool), 'OPTIONS_INVALID', /sslrootcert=FILE.*sslmode=no-verify/)
    await pool.end()
  })
})

describe('an outage', () => {
  it('of a server that is down is DATABASE_UNREACHABLE, with the address', async () => {
    const address = `127.0.0.1:${String(await freePort())}`
    for (const error of await failuresOf(fromPg(poolOf(`postgres://${address}/shop`))))
      expect(error).toMatchObject({ code: 'DATABASE_UNREACHABLE', message: expect.stringContaining(address) as string })
  })

  it('that the server reports keeps its SQLSTATE for migrate, relay and inbox', async () => {
    const codes = (await failuresOf(fromPg(poolOf(at('limited'))))).map(({ code, cause }) => [code, cause?.code])
    const [kept, wrapped] = [
      ['53300', 'DATABASE_UNREACHABLE'],
      ['DATABASE_UNREACHABLE', '53300'],
    ]
    expect(codes).toEqual([kept, kept, kept, wrapped, wrapped])
  })

  it('for lack of connections says how to get one', async () => {
    for (const { message } of await failuresOf(fromPg(poolOf(at('limited')))))
      expect(message).toContain('as a superuser')
  })
})

it('a running relay retries after a fault that waiting cannot fix', async () => {
  const url = await server.createDatabase()
  const admin = poolOf(url)
  await admin.query('create role relaying login superuser')
  const pool = poolOf(url.replace('postgres@', 'relaying@'))
  const outbox = createOutbox({ client: fromPg(pool) })
  await outbox.migrate()
  const relay = outbox.relay({ publisher, onSignal: () => undefined })
  await relay.start()
  await admin.query('alter role relaying nologin')
  await admin.query("select pg_terminate_backend(pid) from pg_stat_activity where usename = 'relaying'")
  await expect.poll(() => inspect(relay.health(), { depth: 5 })).toContain('28000')
  await admin.query("alter role relaying login; select outbox.enqueue('orders')")
  await expect.poll(() => relay.counts().published).toBe(1)
  await outbox.close()
  await Promise.all([pool.end(), admin.end()])
})

it('a pool with binary: true writes and relays events, and keeps that setting for the application', async () => {
  const pool = new pg.Pool({ connectionString: await server.createDatabase(), binary: true } as pg.PoolConfig)
  await using outbox = createOutbox({ client: fromPg(pool) })
  await outbox.migrate()
  const [{ id }, { fields }] = await outbox.transaction(pool, (tx) =>
    Promise.all([outbox.enqueue(tx, { topic: 'orders', key: 'a', payload: {} }), tx.query('select $1::int', [1])]),
  )
  expect([id, fields[0]?.format]).toEqual(['1', 'binary'])
  const publisher = testPublisher((run) => ({ acknowledged: run.length }))
  expect(await outbox.relay({ publisher }).drain()).toMatchObject({ published: 1 })
  await outbox.close()
  await pool.end()
})

// Installing pg-native needs a compiler. Like it, this client ignores the parsers of a query.
it('a pool of pg.native writes and relays bytes', async () => {
  class Native extends pg.Client {
    readonly native = {}
  }
  const query = Reflect.get(pg.Client.prototype, 'query') as (config: object) => unknown
  Reflect.set(Native.prototype, 'query', function (this: Native, { types: _, ...config }: { types: unknown }) {
    return query.call(this, config)
  })
  const pool = new pg.Pool({ connectionString: await server.createDatabase(), Client: Native })
  await using outbox = createOutbox({ client: fromPg(pool) })
  await outbox.migrate()
  const payload = Buffer.from([0, 92, 255])
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'a', payload }))
  const arrived: unknown[] = []
  const publisher = testPublisher((run) => ({ acknowledged: arrived.push(...run.map((event) => event.payload)) }))
  await outbox.relay({ publisher }).drain()
  expect(arrived).toEqual([payload])
  await outbox.close()
  await pool.end()
})

it.each([
  ['XX000', "password authentication failed for user 'shop'", 'the password'],
  ['XX000', '(ENOTFOUND) tenant/user postgres.shop not found', 'ends with the project'],
  ['XX000', '(ENOIDENTIFIER) no tenant identifier provided', 'ends with the project'],
  ['XX000', '(EADDRNOTALLOWED) address not in tenant allow_list', 'Allow this host'],
  ['58000', 'No pool configured for database: "shop"', 'add their pool'],
  ['58000', 'Pool down for database: "shop"', 'Try again'],
])('the answer %s "%s" of a hosted pooler gets its advice', (code, message, advice) => {
  const error = Object.assign(new pg.DatabaseError(message, 0, 'error'), { code, severity: 'FATAL' })
  expect(String(explainConnection(error, { during: 'login' }))).toContain(advice)
})
