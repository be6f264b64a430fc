import { OutboxError } from '@inorder/core'
import { Redis } from 'ioredis'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { checkedConnection, describe as describeWhere } from '../src/connection.ts'
import { redisStreamsPublisher, type RedisStreamsOptions } from '../src/index.ts'

const url = 'redis://localhost:6379'

function refusal(options: object): OutboxError {
  try {
    redisStreamsPublisher(options as RedisStreamsOptions)
  } catch (error) {
    if (error instanceof OutboxError) return error
    throw error
  }
  throw new Error('The options were taken')
}

function asGetters(values: object): object {
  const getters = Object.entries<unknown>({ ...values }).map(([name, value]) => [name, { get: () => value }] as const)
  return Object.create(Object.defineProperties({}, Object.fromEntries(getters))) as object
}

test('wrong options are refused in one error, each with its name and value', () => {
  const error = refusal({
    connection: url,
    shards: 0,
    maxRun: 1001,
    fence: 'maybe',
    trim: { maxLength: 0 },
    retries: 3,
  })
  expect(error.code).toBe('OPTIONS_INVALID')
  expect(error.problems.map(({ path }) => path)).toEqual(['shards', 'maxRun', 'fence', 'trim', 'retries'])
  for (const part of ['got 0', 'got 1001', "got 'maybe'", 'maxLength', 'retries is not an option']) {
    expect(error.message).toContain(part)
  }
})

test.each<[string, object]>([
  ['connection', {}],
  ['connection', { connection: 6379 }],
  ['connection', { connection: 'localhost:6379' }],
  ['connection', { connection: `${url}?enableOfflineQueue=true` }],
  ['name', { connection: url, name: 'two words' }],
  ['stream', { connection: url, stream: 'orders' }],
  ['trim', { connection: url, trim: {} }],
  ['trim', { connection: url, trim: { maxLength: 10, olderThanMs: 10 } }],
  ['trim', { connection: url, trim: { maxLength: 10, approximate: 'yes' } }],
  ['waitReplicas', { connection: url, waitReplicas: { count: 1 } }],
  ['waitReplicas', { connection: url, waitReplicas: 1 }],
  ['waitAof', { connection: url, waitAof: { local: 2, replicas: 0, timeoutMs: 100 } }],
  ['waitAof', { connection: url, waitAof: { local: 0, replicas: 0, timeoutMs: 100 } }],
  ['waitAof', { connection: url, waitAof: { local: 1, timeoutMs: 100 } }],
  [
    'waitAof',
    {
      connection: url,
      waitAof: { local: 1, replicas: 0, timeoutMs: 100 },
      waitReplicas: { count: 1, timeoutMs: 100 },
    },
  ],
  ['connection.cluster', { connection: { cluster: [] } }],
  ['connection.cluster', { connection: { cluster: 'localhost:6379' } }],
  ['connection.cluster', { connection: { cluster: [{ host: 'a', port: 0 }] } }],
  ['connection.cluster', { connection: { cluster: [{ host: 'a' }, { host: 'b', db: 1 }] } }],
  ['connection.host', { connection: { cluster: [{ host: 'a' }], host: 'b' } }],
  ['connection.db', { connection: { cluster: [{ host: 'a' }], db: 1 } }],
  ['connection.keyPrefix', { connection: { cluster: [{ host: 'a' }], keyPrefix: 'shop:' } }],
  ['fenceTimeoutMs', { connection: url, fenceTimeoutMs: Infinity }],
  ['maxEventBytes', { connection: url, maxEventBytes: 2 ** 30 }],
])('%s is refused in %j', (path, options) => {
  expect(refusal(options).problems.map((problem) => problem.path)).toEqual([path])
})

test('a password never appears in a message', () => {
  expect(refusal({ connection: 'redis:/user:hunter2@host' }).message).not.toContain('hunter2')
  expect(refusal({ connection: 'redis://user:hunter2@host:99999999' }).message).not.toContain('hunter2')
})

describe('options of ioredis', () => {
  test.each<[string, object]>([
    ['maxRetriesPerRequest', { maxRetriesPerRequest: 20 }],
    ['enableOfflineQueue', { enableOfflineQueue: true }],
    ['autoResendUnfulfilledCommands', { autoResendUnfulfilledCommands: false }],
    ['enableAutoPipelining', { enableAutoPipelining: true }],
    ['keyPrefix', { keyPrefix: 'shop:' }],
    ['readOnly', { readOnly: true }],
    ['role', { sentinels: [], name: 'main', role: 'slave' }],
    ['retryStrategy', { retryStrategy: () => 10 }],
    ['reconnectOnError', { reconnectOnError: () => 2 }],
    ['commandTimeout', { commandTimeout: 100 }],
    ['hostname', { hostname: 'redis' }],
  ])('%s is refused, because it changes order or delivery or is unknown', (name, connection) => {
    expect(refusal({ connection }).problems.map(({ path }) => path)).toEqual([`connection.${name}`])
  })

  test('that say where and as whom to connect are accepted, and so are safe values', () => {
    redisStreamsPublisher({
      connection: { host: 'redis', port: 6380, username: 'relay', password: 'x', db: 2, tls: {} },
    })
    redisStreamsPublisher({ connection: { sentinels: [{ host: 'a', port: 26379 }], name: 'main', role: 'master' } })
    redisStreamsPublisher({ connection: { maxRetriesPerRequest: 0, enableOfflineQueue: false } })
    redisStreamsPublisher({ connection: '/run/redis.sock' })
  })

  test('refuse a client with a key prefix, and accept one with the defaults', () => {
    const plain = new Redis({ lazyConnect: true })
    const prefixed = new Redis({ lazyConnect: true, keyPrefix: 'shop:' })
    redisStreamsPublisher({ connection: plain })
    expect(refusal({ connection: prefixed }).problems.map(({ path }) => path)).toEqual(['connection.keyPrefix'])
  })

  test.each<[string, () => RedisStreamsOptions['connection']]>([
    ['', () => url],
    ['', () => new Redis({ lazyConnect: true, db: 2, tls: { servername: 'shop' } })],
    ['the path of the URL in connection', () => `${url}/orders`],
    ['connection.connectionName', () => ({ connectionName: 'shop' })],
    [
      'connection.role, connection.commandTimeout',
      () => new Redis({ role: 'slave', commandTimeout: 9, lazyConnect: true }),
    ],
  ])('that are replaced are named in one warning: %s', (names, connection) => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    redisStreamsPublisher({ connection: connection() })
    expect(warn.mock.calls).toEqual(
      names === '' ? [] : [[expect.stringContaining(`ignores ${names}.`), 'InorderWarning']],
    )
  })

  test.each([
    ['cluster', { cluster: [] }],
    ['host', { cluster: [{ host: 'a' }], host: 'b' }],
    ['keyPrefix', { keyPrefix: 'shop:' }],
  ])('are checked when they are getters of a class: %s', (name, values) => {
    expect(refusal({ connection: asGetters(values) }).problems.map(({ path }) => path)).toEqual([`connection.${name}`])
  })

  test('are used when they are getters of a class', () => {
    expect(describeWhere(checkedConnection(asGetters({ host: 'a', port: 1 }), []))).toBe('Redis at a:1')
    const cluster = asGetters({ cluster: [{ host: 'a' }] })
    expect(describeWhere(checkedConnection(cluster, []))).toBe('the Redis Cluster of a:6379')
  })

  // Documented for Redis: ioredis cannot resend old commands.
  test('refuse a cluster client', () => {
    const cluster = new Redis.Cluster([{ host: 'localhost', port: 7000 }], { lazyConnect: true })
    expect(refusal({ connection: cluster }).message).toContain('cluster')
  })
})

test('capabilities follow from the options', () => {
  const plain = redisStreamsPublisher({ connection: url }).capabilities
  expect(plain).toEqual({
    maxEventBytes: 64 * 1024 * 1024,
    maxRun: 1000,
    order: 'total',
    dedupe: { by: 'none', windowMs: 0 },
    fence: 'same-relay',
    tombstones: true,
    headers: true,
    confirms: 'memory',
  })
  const other = redisStreamsPublisher({
    connection: url,
    shards: 4,
    fence: 'none',
    waitReplicas: { count: 1, timeoutMs: 100 },
  }).capabilities
  expect([other.order, other.fence, other.confirms]).toEqual(['key', 'none', 'durable'])
})
