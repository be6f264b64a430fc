import { once } from 'node:events'
import { type AddressInfo, connect as connectTcp, createServer as createTcpServer } from 'node:net'
import { pipeline } from 'node:stream'
import { createServer } from 'node:tls'
import type { Publisher } from '@inorder/core'
import { startRedis } from '@inorder/harness'
import { Redis } from 'ioredis'
import { afterAll, afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { redisStreamsPublisher, type RedisStreamsOptions, redisStreamsReader } from '../src/index.ts'
import { idsOf, observe, publishUntilAcknowledged, run } from './fixture.ts'

const server = await startRedis()
const observer = observe(server.url)
const { redis } = observer
const address = { host: '127.0.0.1', port: server.port, username: 'app' }
const open: Publisher[] = []

async function connected(options: RedisStreamsOptions): Promise<Publisher> {
  const publisher = redisStreamsPublisher(options)
  open.push(publisher)
  await publisher.connect(AbortSignal.timeout(5000))
  return publisher
}

afterEach(async () => {
  await Promise.all(open.splice(0).map((publisher) => publisher.close()))
})

afterAll(async () => {
  await observer[Symbol.asyncDispose]()
  await server.stop()
})

describe('a password that changes under a running publisher', () => {
  let password = ''
  const client = new Redis({ ...address, lazyConnect: true })
  const connections: Record<string, () => RedisStreamsOptions['connection']> = {
    'a function': () => ({ ...address, password: () => password }),
    'an asynchronous function': () => ({ ...address, password: () => Promise.resolve(password) }),
    'a getter': () => ({
      ...address,
      get password() {
        return password
      },
    }),
    'a client of the application': () => client,
  }

  test.each(Object.entries(connections))('opens the next connection, given by %s', async (_, connection) => {
    const change = async (next: string): Promise<void> => {
      password = next
      client.options.password = next
      await redis.acl('SETUSER', 'app', 'on', 'resetpass', `>${next}`, '~*', '+@all')
    }
    await change('first')
    const publisher = await connected({ connection: connection() })
    const events = run(2, { topic: 'renewed' })
    await publishUntilAcknowledged(publisher, events.slice(0, 1))
    await change('second')
    await redis.client('KILL', 'USER', 'app')
    await publishUntilAcknowledged(publisher, events.slice(1))
    expect(await observer.eventIds('renewed')).toEqual(idsOf(events))
    await redis.del('renewed')
  })

  test('is reported when it cannot be read', async () => {
    const connection = { ...address, password: () => Promise.reject(new Error('no token today')) }
    await expect(connected({ connection })).rejects.toThrow('no token today')
  })
})

// After such news, ioredis moves to a connection that the fence does not know, so a write that has timed out could still arrive.
test('a publisher does not ask for news of maintenance, although ioredis does so by default', async () => {
  let sent = ''
  await using recorder = createTcpServer((client) => {
    client.on('data', (bytes) => (sent += bytes.toString('latin1')))
    pipeline(client, connectTcp(server.port, '127.0.0.1'), client, () => undefined)
  })
  await once(recorder.listen(0, '127.0.0.1'), 'listening')
  const connection = { host: '127.0.0.1', port: (recorder.address() as AddressInfo).port }
  const plain = new Redis(connection)
  await plain.ping().finally(() => plain.disconnect())
  expect(sent).toMatch(/MAINT_NOTIFICATIONS/i)

  sent = ''
  const publisher = await connected({ connection })
  await publishUntilAcknowledged(publisher, run(1)).finally(() => publisher.close())
  expect(sent).not.toMatch(/MAINT_NOTIFICATIONS/i)
})

test('a user without the command CLIENT publishes without a fence', async () => {
  await redis.acl('SETUSER', 'clientless', 'on', '>secret', '~*', '+@all', '-client')
  const connection = { ...address, username: 'clientless', password: 'secret' }
  await expect(connected({ connection })).rejects.toThrow(/NOPERM.*fence: 'none'/)
  const publisher = await connected({ connection, fence: 'none' })
  await publishUntilAcknowledged(publisher, run(1))
})

test.each<[string, (port: number) => RedisStreamsOptions['connection'], string[]]>([
  ['the host of a URL', (port) => `rediss://localhost:${port}`, ['localhost']],
  ['the host of a cluster node', (port) => ({ cluster: [{ host: 'localhost', port }], tls: {} }), ['localhost']],
  ['a given name', (port) => ({ host: 'localhost', port, tls: { servername: 'shop' } }), ['shop']],
  ['no IP address', (port) => `rediss://127.0.0.1:${port}`, []],
])('publisher and reader send %s as the server name of TLS', async (_, connectionAt, expected) => {
  const names = new Set<string>()
  const shared = createServer({
    SNICallback(name, answer) {
      names.add(name)
      answer(new Error('No such server'))
    },
  })
  await once(shared.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void shared.close())
  const connection = connectionAt((shared.address() as AddressInfo).port)
  const reading = redisStreamsReader({ connection, streams: ['orders'] }).read(AbortSignal.timeout(20_000))
  for (const connect of [() => connected({ connection }), () => reading[Symbol.asyncIterator]().next()]) {
    names.clear()
    await expect(connect()).rejects.toThrow()
    expect([...names]).toEqual(expected)
  }
})

test.each([
  ['plain events', {}],
  ['CloudEvents', { cloudEvents: { source: 'https://shop.example' } }],
])('no command has more arguments than ElastiCache Serverless accepts: %s', async (_, options) => {
  const monitor = await redis.monitor()
  const counts: number[] = []
  monitor.on('monitor', (_time: string, args: readonly string[]) => void counts.push(args.length))
  const publisher = await connected({ connection: server.url, ...options })
  const part = { topic: 'many', type: 'placed' }
  const lanes = [run(1000, part), ...Array.from({ length: 500 }, () => run(3, part))]
  await Promise.all(lanes.map((lane) => publishUntilAcknowledged(publisher, lane)))
  const ids = await observer.eventIds('many')
  for (const lane of lanes) {
    const wanted = new Set(idsOf(lane))
    expect(ids.filter((id) => wanted.has(id))).toEqual([...wanted])
  }
  expect(Math.max(...counts)).toBeGreaterThan(3000)
  expect(Math.max(...counts)).toBeLessThanOrEqual(3999)
  monitor.disconnect()
  await redis.del('many')
})
