import { receiverCases } from '@inorder/conformance'
import { startProxy, startRedis } from '@inorder/harness'
import { afterAll, describe, test } from 'vitest'
import { type Connection, redisStreamsPublisher, redisStreamsReceiver } from '../src/index.ts'
import { observe } from './fixture.ts'
import { ownCluster } from './own-cluster.ts'

const server = await startRedis()
const proxy = await startProxy(server.port)
const direct = observe(server.url)
const { cluster, clients, nodeOf } = await ownCluster()

afterAll(async () => {
  await direct[Symbol.asyncDispose]()
  await proxy.close()
  await server.stop()
})

describe.each<[string, Connection, number]>([
  ['one stream', `redis://127.0.0.1:${proxy.port}`, 1],
  ['shards', `redis://127.0.0.1:${proxy.port}`, 4],
  ['shards in a cluster', { cluster }, 4],
])('redisStreamsReceiver keeps the receiver contract with %s', (_, connection, shards) => {
  const isCluster = typeof connection !== 'string'
  const cases = receiverCases({
    createPublisher: () => redisStreamsPublisher({ connection: isCluster ? connection : server.url, shards }),
    createReceiver: (stream) => redisStreamsReceiver({ connection, stream, shards }),
    async sendForeign(topic, text) {
      const stream = shards === 1 ? topic : `{${topic}:0}`
      await (isCluster ? clients[await nodeOf(stream)] : direct.redis)?.xadd(stream, '*', 'body', text)
    },
    cutConnections: () =>
      isCluster ? Promise.all(clients.map((client) => client.call('CLIENT', 'KILL', 'TYPE', 'normal'))) : proxy.reset(),
    // Longer than a replica leaves a batch to another.
    quietMs: shards === 1 ? 700 : 100,
    patienceMs: 15_000,
  })
  for (const { name, run, skipped } of cases) test.skipIf(skipped !== undefined)(name, run, 60_000)
})
