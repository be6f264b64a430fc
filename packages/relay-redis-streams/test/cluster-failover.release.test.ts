import { type RedisServer, startClusterNode, startRedisCluster } from '@inorder/harness'
import { Redis } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { redisStreamsPublisher } from '../src/index.ts'
import { eventually, idsOf, publish, publishUntilAcknowledged, run } from './fixture.ts'
import { type OwnCluster, ownCluster } from './own-cluster.ts'
import { replica as consumerReplica } from './replica.ts'

/** Gives the first node of a cluster a replica that may take its place, and returns a client of it. */
async function replicaIn({ clients }: OwnCluster): Promise<Redis> {
  const replica = await startClusterNode()
  const plainClient = new Redis(replica.url)
  plainClient.on('error', () => undefined)
  onTestFinished(async () => {
    plainClient.disconnect()
    await replica.stop()
  })
  const [, bus = ''] = await plainClient.config('GET', 'cluster-port')
  await clients[0]?.call('CLUSTER', 'MEET', '127.0.0.1', replica.port, bus)
  const primary = String(await clients[0]?.call('CLUSTER', 'MYID'))
  await eventually('the replica has met its primary', () =>
    plainClient.call('CLUSTER', 'REPLICATE', primary).then(
      () => true,
      () => false,
    ),
  )
  await eventually('the replica follows', () => follows(plainClient))
  for (const client of clients) {
    await eventually('every node knows the replica', async () =>
      String(await client.call('CLUSTER', 'NODES')).includes(` slave ${primary} `),
    )
  }
  return plainClient
}

async function follows(client: Redis | undefined): Promise<boolean> {
  const state = (await client?.info('replication').catch(() => '')) ?? ''
  return state.includes('role:slave') && state.includes('master_link_status:up')
}

function promoted(client: Redis): Promise<void> {
  return eventually('the replica is promoted', async () => (await client.info('replication')).includes('role:master'))
}

const dying = await ownCluster()

test('the publisher follows a dead node to its replica and back, and nothing confirmed by two nodes is lost', async () => {
  const { servers, clients, connected, topicsOfEach, nodeOf, idsIn } = dying
  const heir = await replicaIn(dying)
  const publisher = await connected()
  const [topic = ''] = await topicsOfEach('orders')
  const events = run(20, { topic })
  // It is given only the node that dies.
  const receiver = consumerReplica({ connection: { cluster: dying.cluster.slice(0, 1) }, stream: topic })
  await receiver.check()
  await publishUntilAcknowledged(publisher, events.slice(0, 10))
  await servers[0]?.kill()
  await promoted(heir)
  const answers = performance.now()
  await publishUntilAcknowledged(publisher, events.slice(10))
  expect(performance.now() - answers).toBeLessThan(4000)
  expect((await heir.xrange(topic, '-', '+')).map(([, fields]) => fields[1])).toEqual(idsOf(events))
  void receiver.connect()
  expect(await receiver.until(20)).toEqual(idsOf(events))

  // Back again, while the publisher was connected again to a cluster in which the old primary had no part.
  await publisher.close()
  await publisher.connect(AbortSignal.timeout(5000))
  await servers[0]?.restart()
  await eventually('the old primary follows', () => follows(clients[0]))
  await clients[0]?.call('CLUSTER', 'FAILOVER')
  const last = run(2, { topic })
  await publishUntilAcknowledged(publisher, last)
  expect(await idsIn(topic)).toEqual(idsOf([...events, ...last]))
  expect(await nodeOf(topic)).toBe(0)
}, 60_000)

const freezing = await ownCluster()

// Documented for Redis: A cluster node freezes, is replaced, and wakes up.
test('entries that a replaced node accepts after a freeze disappear when it becomes a replica', async () => {
  const { servers, clients, connected, topicsOfEach, idsIn } = freezing
  const heir = await replicaIn(freezing)
  const waiting = await connected({ waitReplicas: { count: 1, timeoutMs: 1000 } })
  const publisher = await connected()
  const [topic = ''] = await topicsOfEach('orders')
  const [before, m1, m2] = [run(1, { topic }), run(1, { topic }), run(1, { topic })]
  // Redis replicates after it has answered: only what the replica confirmed is certainly there when it takes over.
  await publishUntilAcknowledged(waiting, before)
  const frozen: RedisServer | undefined = servers[0]
  frozen?.pause()
  // It waits in a buffer of the frozen node.
  expect((await publish(publisher, m1, 100)).failure?.kind).toBe('unknown')
  await promoted(heir)
  await publishUntilAcknowledged(publisher, m1)
  await publishUntilAcknowledged(publisher, m2)
  frozen?.resume()
  await eventually('the old primary follows', () => follows(clients[0]))
  expect(await idsIn(topic)).toEqual(idsOf([...before, ...m1, ...m2]))
  await clients[0]?.call('READONLY')
  expect(await clients[0]?.xrange(topic, '-', '+')).toEqual(await heir.xrange(topic, '-', '+'))
}, 60_000)

test('a cluster of many nodes causes no listener leak warning in Node', async () => {
  const servers = await startRedisCluster(12)
  const warnings: string[] = []
  const note = ({ message }: Error): void => void warnings.push(message)
  process.on('warning', note)
  onTestFinished(async () => {
    process.off('warning', note)
    await Promise.all(servers.map((server) => server.stop()))
  })
  const connection = { cluster: servers.slice(0, 1).map(({ port }) => ({ host: '127.0.0.1', port })) }
  const publisher = redisStreamsPublisher({ connection, shards: 64 })
  await publisher.connect(AbortSignal.timeout(10_000))
  const lanes = Array.from({ length: 100 }, (_, lane) => run(1, { key: String(lane) }))
  const results = await Promise.all(lanes.map((events) => publish(publisher, events)))
  expect(results.filter(({ acknowledged }) => acknowledged === 1)).toHaveLength(100)
  await publisher.close()
  expect(warnings).toEqual([])
}, 90_000)
