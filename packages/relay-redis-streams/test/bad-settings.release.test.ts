import { execFile } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { exampleEvent as event } from '@inorder/conformance'
import { freePort, startRedis, startSentinel } from '@inorder/harness'
import { Redis } from 'ioredis'
import { afterAll, describe, expect, test } from 'vitest'
import { redisStreamsPublisher, type RedisStreamsOptions } from '../src/index.ts'
import { arrivals, eventually, publish, publishUntilAcknowledged, run } from './fixture.ts'

const folder = await mkdtemp(join(tmpdir(), 'inorder-tls-'))
const [cert, key] = [join(folder, 'cert.pem'), join(folder, 'key.pem')]
await promisify(execFile)('openssl', [
  ...['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '1'],
  ...['-subj', '/CN=localhost', '-addext', 'subjectAltName=IP:127.0.0.1', '-out', cert, '-keyout', key],
])
const ca = await readFile(cert)
const tlsPort = await freePort()
const server = await startRedis({
  config: {
    'tls-port': String(tlsPort),
    'tls-cert-file': cert,
    'tls-key-file': key,
    'tls-ca-cert-file': cert,
    'tls-auth-clients': 'no',
  },
})
const redis = new Redis(server.url)
const host = '127.0.0.1'

afterAll(async () => {
  redis.disconnect()
  await server.stop()
  await rm(folder, { recursive: true })
})

/** Connects, does something and closes. */
async function using<T>(
  options: RedisStreamsOptions,
  work: (publisher: ReturnType<typeof redisStreamsPublisher>) => Promise<T>,
): Promise<T> {
  const publisher = redisStreamsPublisher(options)
  try {
    await publisher.connect(AbortSignal.timeout(10_000))
    return await work(publisher)
  } finally {
    await publisher.close()
  }
}

test('publishes and reads over TLS with a server of a known authority', async () => {
  const connection = { host, port: tlsPort, tls: { ca } }
  const events = run(3, { topic: 'secret' })
  await using({ connection }, (publisher) => publishUntilAcknowledged(publisher, events))
  expect(await arrivals({ connection, streams: ['secret'] })).toHaveLength(3)
})

test('a reader ends with its signal while the password function does not answer', async () => {
  const connection = { host, port: server.port, password: () => new Promise<string>(() => undefined) }
  await expect(arrivals({ connection, streams: ['orders'] }, 50)).rejects.toThrow(/timeout/)
}, 5000)

describe('connect refuses', () => {
  const at = (port: number): string => `Connecting to Redis at ${host}:${port} \\(option connection\\): `

  test.each<[string, RedisStreamsOptions['connection'], RegExp]>([
    ['an unreachable address', { host, port: 1 }, new RegExp(`${at(1)}connect ECONNREFUSED`)],
    // ioredis continues in database 0.
    ['a database that does not exist', { host, port: server.port, db: 99 }, /DB index is out of range.*connection\.db/],
    ['a host that does not exist', { host: 'redis..invalid' }, /Redis at redis\.\.invalid:6379.*ENOTFOUND/],
    [
      'a certificate of an unknown authority',
      `rediss://${host}:${tlsPort}`,
      new RegExp(`${at(tlsPort)}self-signed.*connection.tls.ca`),
    ],
    [
      'a certificate for another name, without advice about its authority',
      { host, port: tlsPort, tls: { ca, servername: 'redis.invalid' } },
      /^(?!.*authority).*does not match certificate's altnames/,
    ],
    [
      'a server with TLS, by an option without it',
      { host, port: tlsPort },
      new RegExp(`${at(tlsPort)}.*; a server with TLS`),
    ],
    ['a server without TLS, by an option with it', { host, port: server.port, tls: { ca } }, /; a server without TLS/],
    [
      'a server that is not a Sentinel',
      { sentinels: [{ host, port: server.port }], name: 'main' },
      /main that Sentinel knows.*'sentinel'/,
    ],
    [
      'a cluster without a reachable node',
      { cluster: [{ host, port: 1 }] },
      new RegExp(`${at(1)}connect ECONNREFUSED`),
    ],
  ])('%s, and reports it', async (_, connection, message) => {
    const nothing = async (): Promise<void> => undefined
    await expect(using({ connection, connectTimeoutMs: 1000 }, nothing)).rejects.toThrow(message)
    const failure = await arrivals({ connection, streams: ['orders'] }, 1000).catch((error: unknown) => error)
    expect(failure).toBeInstanceOf(Error)
  })

  test.each([{ host, port: server.port }, { cluster: [{ host, port: server.port }] }])(
    'a password function that fails, and names it and its error: %j',
    async (address) => {
      const connection = { ...address, password: () => Promise.reject(new Error('the vault is closed')) }
      const words = /Redis.*connection\.password failed: the vault is closed/
      await expect(using({ connection }, () => Promise.resolve())).rejects.toThrow(words)
      await expect(arrivals({ connection, streams: ['orders'] })).rejects.toThrow(words)
    },
  )

  test('a name that Sentinel does not know, and reports it', async () => {
    await using sentinel = await startSentinel('main', server.port, 60_000)
    const sentinels = [{ host, port: sentinel.port }]
    const nothing = async (): Promise<void> => undefined
    await expect(using({ connection: { sentinels, name: 'mian' }, connectTimeoutMs: 1500 }, nothing)).rejects.toThrow(
      /the primary mian that Sentinel knows .*: ERR No such master with that name/,
    )
    const connection = { sentinels, name: 'main' }
    await using({ connection }, (publisher) => publishUntilAcknowledged(publisher, run(1, { topic: 'watched' })))
    expect(await arrivals({ connection, streams: ['watched'] })).toHaveLength(1)
    // Neither left a connection to Sentinel behind, which would keep the process alive.
    const asked = new Redis(sentinel.port)
    await eventually(
      'no other client is connected',
      async () => String(await asked.client('LIST')).split('\n').length <= 3,
    )
    asked.disconnect()
  })

  test('waiting for append-only files on a server that cannot report when they are written', async () => {
    const waitAof = { local: 1, replicas: 0, timeoutMs: 100 } as const
    const nothing = async (): Promise<void> => undefined
    await expect(using({ connection: server.url, waitAof }, nothing)).rejects.toThrow(
      /waitAof needs Redis 7\.2 or Valkey with appendonly yes: ERR /,
    )
  })
})

test('an event above the limit of the server is permanent until the limit is raised, and no other event waits for it', async () => {
  await redis.config('SET', 'proto-max-bulk-len', String(1024 * 1024))
  try {
    await using({ connection: server.url }, async (publisher) => {
      const large = event({ topic: 'large', payload: Buffer.alloc(1024 * 1024 + 1) })
      const others = Array.from({ length: 20 }, (_, lane) => run(2, { topic: 'small', key: String(lane) }))
      const [result, ...rest] = await Promise.all(
        [[event({ topic: 'large' }), large, event({ topic: 'large' })], ...others].map((each) =>
          publish(publisher, each),
        ),
      )
      expect(result).toMatchObject({ acknowledged: 1, failure: { kind: 'permanent', destination: 'large' } })
      expect(String(result?.failure?.cause)).toMatch(/1048577 bytes.*proto-max-bulk-len is 1048576/)
      expect(rest.map(({ acknowledged }) => acknowledged)).toEqual(others.map(() => 2))
      expect(await redis.xlen('large')).toBe(1)

      await redis.config('SET', 'proto-max-bulk-len', String(2 * 1024 * 1024))
      expect(await publish(publisher, [large])).toMatchObject({ failure: { kind: 'transient' } })
      expect(await publish(publisher, [large])).toMatchObject({ acknowledged: 1 })
    })
  } finally {
    await redis.config('SET', 'proto-max-bulk-len', String(512 * 1024 * 1024))
  }
})

test('keys, headers and topics accept any text', async () => {
  const odd = ['', ' ', 'a\0b', 'two\r\nlines', '😀', '{}', '}{', '*', '[object Object]', 'x'.repeat(100_000)]
  const events = odd.map((text) =>
    event({ topic: 'odd', key: text, type: text, headers: { a: text, 'two words': '' } }),
  )
  await using({ connection: server.url }, (publisher) => publishUntilAcknowledged(publisher, events))
  const found = await arrivals({ connection: server.url, streams: ['odd'] })
  expect(found).toMatchObject(events.map(({ key: text, type, headers }) => ({ event: { key: text, type, headers } })))
  await using({ connection: server.url, shards: 4 }, async (publisher) => {
    for (const topic of ['}{', 'two\r\nlines', '😀']) {
      const sent = event({ topic })
      await publishUntilAcknowledged(publisher, [sent])
      expect(await redis.xlen(publisher.destination(sent))).toBe(1)
    }
  })
})

test('a stream that is deleted while events arrive is recreated by the next one', async () => {
  await using({ connection: server.url }, async (publisher) => {
    await publishUntilAcknowledged(publisher, run(3, { topic: 'gone' }))
    await redis.del('gone')
    const [next] = run(1, { topic: 'gone' })
    await publishUntilAcknowledged(publisher, next === undefined ? [] : [next])
    const found = await arrivals({ connection: server.url, streams: ['gone'] })
    expect(found).toMatchObject([{ event: { eventId: next?.eventId } }])
  })
})
